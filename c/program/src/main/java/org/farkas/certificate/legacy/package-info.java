/**
 * The text of the C++ entries of commit c591462f. The certificates of that version name blocks and
 * registers of this text, so it must not change. Only the reader of certificates imports it.
 */
package org.farkas.certificate.legacy;
