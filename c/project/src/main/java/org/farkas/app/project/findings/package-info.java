/** Decides which findings a maintainer would fix, and what the others need. */
package org.farkas.app.project.findings;
