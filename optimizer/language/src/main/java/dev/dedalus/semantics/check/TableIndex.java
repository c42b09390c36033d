package dev.dedalus.semantics.check;

import dev.dedalus.syntax.Declaration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds a component's tables, and the first statement of each kind about them, by name. */
final class TableIndex {
  private final Map<String, Declaration.Table> tables = new HashMap<>();
  private final Map<String, Declaration.Rename> renames = new HashMap<>();
  private final Map<String, Declaration.TableKey> keys = new HashMap<>();

  TableIndex(Declaration.Component component, List<Declaration.Table> declared) {
    for (Declaration.Table table : declared) {
      tables.putIfAbsent(table.name(), table);
    }
    for (Declaration.Rename rename : component.statements(Declaration.Rename.class)) {
      renames.putIfAbsent(rename.table(), rename);
    }
    for (Declaration.TableKey key : component.statements(Declaration.TableKey.class)) {
      keys.putIfAbsent(key.table(), key);
    }
  }

  Optional<Declaration.Table> table(String name) {
    return Optional.ofNullable(tables.get(name));
  }

  Optional<Declaration.Rename> rename(String table) {
    return Optional.ofNullable(renames.get(table));
  }

  Optional<Declaration.TableKey> key(String table) {
    return Optional.ofNullable(keys.get(table));
  }
}
