/** Java in the pipeline: inputs, class runs, project runs, {@code list} and {@code replay}. */
package org.farkas.app.jvm;
