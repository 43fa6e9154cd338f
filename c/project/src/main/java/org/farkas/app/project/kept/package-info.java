/** Runs, measures, repairs and extends the committed suite of a C or C++ module. */
package org.farkas.app.project.kept;
