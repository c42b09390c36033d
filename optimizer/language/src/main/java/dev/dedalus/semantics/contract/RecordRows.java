package dev.dedalus.semantics.contract;

import dev.dedalus.value.Type;
import dev.dedalus.value.Value;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Converts between records and rows, with a column for each record component. A nested record is a
 * tuple, and a list is a set in ascending order.
 *
 * <p>The rows of an older library revision may lack the last columns, which then read as 0 or
 * empty.
 */
public final class RecordRows {
  private static final Map<Class<?>, Column> BASIC =
      Map.of(
          long.class,
          integer(),
          Long.class,
          integer(),
          boolean.class,
          new Column(
              Type.Basic.BOOL,
              one -> ((Value.BoolValue) one).value(),
              one -> Value.of((boolean) one)),
          String.class,
          new Column(
              Type.Basic.STRING,
              one -> ((Value.StringValue) one).value(),
              one -> Value.of((String) one)),
          Value.BytesValue.class,
          new Column(Type.Basic.BYTES, one -> one, Value.class::cast),
          Value.ClientValue.class,
          new Column(Type.Basic.CLIENT, one -> one, Value.class::cast));

  private static final Map<Type, Object> MISSING =
      Map.of(Type.Basic.INT, 0L, Type.Basic.STRING, "");

  private static final ClassValue<Layout> LAYOUTS =
      new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
          List<RecordComponent> components = List.of(type.getRecordComponents());
          return new Layout(
              type.getDeclaredConstructors()[0],
              components,
              components.stream().map(one -> column(one.getGenericType())).toList());
        }
      };

  private record Column(Type type, Function<Value, Object> read, Function<Object, Value> write) {}

  private record Layout(
      Constructor<?> constructor, List<RecordComponent> components, List<Column> columns) {}

  private RecordRows() {}

  /** Returns the types of the columns. */
  public static List<Type> types(Class<?> record) {
    return LAYOUTS.get(record).columns().stream().map(Column::type).toList();
  }

  /** Reads a row whose values have the {@link #types}. */
  public static <T> T read(Class<T> record, List<Value> values) {
    Layout layout = LAYOUTS.get(record);
    Object[] arguments = new Object[layout.columns().size()];
    for (int i = 0; i < arguments.length; i++) {
      Column column = layout.columns().get(i);
      arguments[i] =
          i < values.size()
              ? column.read().apply(values.get(i))
              : Objects.requireNonNull(MISSING.get(column.type()));
    }
    try {
      return record.cast(layout.constructor().newInstance(arguments));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(record.getName(), e);
    }
  }

  /** Returns the values of a record's row. */
  public static List<Value> write(Object record) {
    Layout layout = LAYOUTS.get(record.getClass());
    List<Value> values = new ArrayList<>(layout.columns().size());
    try {
      for (int i = 0; i < layout.columns().size(); i++) {
        Object component = layout.components().get(i).getAccessor().invoke(record);
        values.add(layout.columns().get(i).write().apply(component));
      }
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(record.getClass().getName(), e);
    }
    return values;
  }

  private static Column integer() {
    return new Column(
        Type.Basic.INT, one -> ((Value.IntValue) one).value(), one -> Value.of((long) one));
  }

  private static Column column(java.lang.reflect.Type type) {
    if (type instanceof ParameterizedType list) {
      Column element = column(list.getActualTypeArguments()[0]);
      return new Column(
          new Type.SetOf(element.type()),
          set -> ((Value.SetValue) set).elements().stream().map(element.read()).toList(),
          all -> new Value.SetValue(((List<?>) all).stream().map(element.write()).toList()));
    }
    Class<?> plain = (Class<?>) type;
    Column basic = BASIC.get(plain);
    return basic != null
        ? basic
        : new Column(
            new Type.Tuple(types(plain)),
            tuple -> read(plain, ((Value.TupleValue) tuple).elements()),
            record -> new Value.TupleValue(write(record)));
  }
}
