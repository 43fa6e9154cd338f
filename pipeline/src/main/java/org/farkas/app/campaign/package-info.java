/**
 * Campaigns: project runs on Apache Spark. This package packs tasks, runs one in its child process
 * and stores results. Spark itself is used only by the Maven module {@code spark}.
 */
package org.farkas.app.campaign;
