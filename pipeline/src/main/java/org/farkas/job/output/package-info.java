/**
 * The folder of a unit. Files are written atomically, and a manifest protects those that the user
 * edited.
 */
package org.farkas.job.output;
