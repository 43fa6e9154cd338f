package org.farkas.systems;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.farkas.search.portfolio.Strategy;
import org.farkas.search.spi.Search;
import org.farkas.strategy.trees.ProgramExport;
import org.farkas.strategy.trees.TreeOptions;
import org.farkas.strategy.trees.TreeSearch;
import org.jspecify.annotations.NullMarked;

/**
 * TAO: execution trees as mixed-integer programs.
 *
 * <p>Source: S. Lapierre, "Génération automatique de données de test visant la couverture des
 * branches de logiciels écrits en langage C/C++" (thesis, École Polytechnique de Montréal, 1998).
 */
@NullMarked
public final class TaoSystem {
  private TaoSystem() {}

  /** The strategy with these options. It uses no random inputs. */
  public static Strategy strategy(TreeOptions options) {
    // A route may search one function several times; its programs go into one folder.
    Map<String, ProgramExport> exports = new ConcurrentHashMap<>();
    Search.Factory search =
        (task, confirmer, statistics) ->
            new TreeSearch(
                task,
                confirmer,
                statistics,
                options,
                options
                    .exportFolder()
                    .map(
                        folder ->
                            exports.computeIfAbsent(
                                task.function().name(), name -> new ProgramExport(folder, name))));
    return new Strategy(
        "trees",
        List.of(search),
        Strategy.RandomUse.NEVER,
        Optional.empty(),
        options.exportFolder().isPresent());
  }
}
