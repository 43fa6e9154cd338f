/** Chooses the objects, calls and arguments of each entry. */
package org.farkas.frontend.clang.cpp.plan;
