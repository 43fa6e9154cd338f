/**
 * {@code farkas diff} for C and C++: chooses the functions, and has them proved or searched. Start
 * at {@link org.farkas.app.diff.c.ProjectDiff}.
 */
package org.farkas.app.diff.c;
