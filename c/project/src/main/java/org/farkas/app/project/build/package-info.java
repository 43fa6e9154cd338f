/** The Makefile and the CMakeLists.txt that build and run the suites of a project. */
package org.farkas.app.project.build;
