/** Asks the build of a project which files it compiles, with which flags, and for which targets. */
package org.farkas.app.project.buildsystem;
