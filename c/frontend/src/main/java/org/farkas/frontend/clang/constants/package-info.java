/** Finds which macros and enumerators a file uses with which variables, members and functions. */
package org.farkas.frontend.clang.constants;
