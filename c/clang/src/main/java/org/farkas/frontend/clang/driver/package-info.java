/** Finds and runs clang, and checks the flags that it gets. */
package org.farkas.frontend.clang.driver;
