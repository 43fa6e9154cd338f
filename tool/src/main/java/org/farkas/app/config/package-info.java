/** Reads {@code farkas.yaml}, and checks options about inputs against the source. */
package org.farkas.app.config;
