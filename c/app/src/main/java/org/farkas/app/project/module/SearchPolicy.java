package org.farkas.app.project.module;

import org.farkas.source.Language;
import org.jspecify.annotations.NullMarked;

/**
 * What the run of a module does differently for its language.
 *
 * @param slowBuilds whether a build takes seconds, so that time and further builds are rationed
 * @param sharedTargets whether functions reach many of the same targets, as the public methods of a
 *     class reach its private ones
 * @param builtObjects whether tests build objects by the calls that a generated entry offers
 */
@NullMarked
record SearchPolicy(boolean slowBuilds, boolean sharedTargets, boolean builtObjects) {
  static SearchPolicy of(Language language) {
    return switch (language) {
      case C -> new SearchPolicy(false, false, false);
      case CPP -> new SearchPolicy(true, true, true);
    };
  }
}
