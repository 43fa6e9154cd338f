/**
 * Relaxed models of the integer and Boolean conditions of methods, and their solution by constraint
 * programming (CSB-STDG: Sakti, 2014, chapter 5). A model only suggests arguments. Neither a
 * solution nor the lack of one decides a target.
 */
package org.farkas.jvm.relaxed;
