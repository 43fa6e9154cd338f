/** What a team commits of an output folder, and how later runs keep it. */
package org.farkas.app.committed;
