/** Decides which code of a C or C++ project is in scope, and finds what no module tests. */
package org.farkas.app.project.scope;
