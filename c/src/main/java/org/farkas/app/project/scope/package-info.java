/** Finds the code of a C or C++ project that no module tests. */
package org.farkas.app.project.scope;
