/** Reads functions and variables from the syntax tree, and how the file uses them. */
package org.farkas.frontend.clang.declarations;
