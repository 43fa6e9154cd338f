/** What a C++ file declares: names, types, classes and the instances of templates. */
package org.farkas.frontend.clang.cpp.declared;
