/** Measures the own tests of a C or C++ project, through a wrapper around its compiler. */
package org.farkas.app.project.existing;
