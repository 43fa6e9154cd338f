/** The statements and expressions of C++ tests and entries, and the one class that prints them. */
@NullMarked
package org.farkas.source.tree;

import org.jspecify.annotations.NullMarked;
