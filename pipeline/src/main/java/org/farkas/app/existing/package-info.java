/** Runs the project's own tests in a copy of its tree, for any language. */
package org.farkas.app.existing;
