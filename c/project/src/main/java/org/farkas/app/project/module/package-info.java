/**
 * Searches the functions of one C file together and writes its suite. Start at {@code ModuleRun}.
 */
package org.farkas.app.project.module;
