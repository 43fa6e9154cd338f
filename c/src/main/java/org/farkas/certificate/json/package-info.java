/** Writes and reads certificates; the format is in {@code docs/formats/certificate.md}. */
package org.farkas.certificate.json;
