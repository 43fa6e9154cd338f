/** The files and bytes that candidates give to the code under test. */
package org.farkas.jvm.agent.inputs;
