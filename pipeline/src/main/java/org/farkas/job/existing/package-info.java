/** What the project's own tests cover, in a form that is independent of any one build. */
package org.farkas.job.existing;
