/**
 * Wires clang, the solvers and the native runner into an engine; also the commands {@code list} and
 * {@code doctor}.
 */
package org.farkas.app.c;
