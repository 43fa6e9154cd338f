/** Recordings: native runs that observe the objects of a C++ test. */
package org.farkas.testcase.observed;
