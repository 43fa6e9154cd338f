/** The command {@code certify}: checks stored certificates against the source. */
package org.farkas.app.certify;
