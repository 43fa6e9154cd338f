/**
 * Searches a C or C++ unit: the strategies by name, and the routes by which tests reach the unit.
 *
 * <p>{@link org.farkas.app.search.UnitSearches} makes the task for one direct call, and passes it
 * through the routes of {@code Routes.ALL}. Each route may replace it by tasks for other entry
 * functions. The strategy searches every task that leaves the last route.
 *
 * <table>
 *   <caption>The routes, the outermost first</caption>
 *   <tr><th>route<th>tests<th>proofs come from
 *   <tr><td>{@code ReadSearch}<td>give values to volatile reads<td>the search with such values
 *   <tr><td>{@code PreparedSearch}<td>call setup functions and constructors<td>the direct call
 *   <tr><td>{@code RepeatingSearch}<td>repeat calls in loops<td>the later routes
 *   <tr><td>{@code SequenceSearch}<td>make several calls<td>one call, if it starts in any state
 *   <tr><td>{@code SparseSearch}<td>set few elements of large arrays<td>the search with all cells
 * </table>
 *
 * <p>To add a route:
 *
 * <ol>
 *   <li>Implement {@code Route}, and list its factory in {@code Routes.ALL}. If it needs a new
 *       entry function, {@code EntryKind} must know its name, and {@code UnitEntries} makes its
 *       code. Later routes then skip its tasks, unless they accept every entry.
 *   <li>Give each search a ledger from {@code Gathered.account}, and a part of the budget.
 *   <li>Collect a result with {@code Gathered.addTests}. Use {@code addTestsAndProofs} only if the
 *       search ranged over every input.
 * </ol>
 */
package org.farkas.app.search;
