/** Names from the subject's code for generated tests: its constants and its conditions. */
package org.farkas.jvm.names;
