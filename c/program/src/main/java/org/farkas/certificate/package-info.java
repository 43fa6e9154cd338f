/**
 * Certificates of infeasibility for C as plain data: claims, arguments, and the program that they
 * are about. Searches make them; {@code proof} checks them.
 */
package org.farkas.certificate;
