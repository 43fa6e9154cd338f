/**
 * Runs the tasks of a campaign on Apache Spark. This module shares no classes with the tool: it
 * carries files, and starts Farkas as a child process.
 */
package org.farkas.spark;
