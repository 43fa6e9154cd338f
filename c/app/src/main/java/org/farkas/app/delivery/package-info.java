/**
 * Turns planned tests into C test programs and {@code inputs.json}, and reads stored tests as
 * seeds.
 */
package org.farkas.app.delivery;
