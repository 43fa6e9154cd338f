/**
 * What the commands do, free of any terminal: jobs that wire front end, strategy, native runner and
 * emitter together for C. The pipeline that they plug into is {@code job}.
 */
package org.farkas.app;
