/** Converts the tests that earlier releases stored into today's scenarios. */
package org.farkas.app.project.legacy;
