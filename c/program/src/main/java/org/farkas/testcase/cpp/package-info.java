/** Recognises the tests that an ordinary C++ suite cannot hold. */
package org.farkas.testcase.cpp;
