/** Translates the results of searches for the job pipeline, and enumerates paths. */
package org.farkas.app.generate;
