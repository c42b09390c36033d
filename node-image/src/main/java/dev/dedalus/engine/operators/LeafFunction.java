package dev.dedalus.engine.operators;

import dev.dedalus.engine.storage.BlobPool;
import dev.dedalus.engine.storage.CanonicalDecoder;
import dev.dedalus.engine.storage.CanonicalEncoder;
import dev.dedalus.engine.storage.CanonicalSize;
import dev.dedalus.engine.storage.LeafCodec;
import dev.dedalus.engine.storage.SetEncoding;
import dev.dedalus.function.ArithmeticFailure;
import dev.dedalus.function.ByteSize;
import dev.dedalus.function.Pack;
import dev.dedalus.function.ProgramFunction;
import dev.dedalus.function.SetFunction;
import dev.dedalus.function.TextFunction;
import dev.dedalus.function.Unpack;
import dev.dedalus.function.WrappingFunction;
import dev.dedalus.transport.RowBytes;
import dev.dedalus.value.Type;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** A function of the language that is computed from leaves to leaves, without making values. */
interface LeafFunction {
  /** Writes the leaves of the result, and returns whether there is one. */
  boolean apply(long[] arguments, long[] result);

  /** Whether the time of a call grows with the length of its arguments. */
  default boolean scansArguments() {
    return true;
  }

  /** Returns the implementation for one call site, if the function has one for these types. */
  static Optional<LeafFunction> of(ProgramFunction function, List<Type> types, LeafCodec codec) {
    BlobPool blobs = codec.blobs();
    return switch (function) {
      case ByteSize _ ->
          CanonicalSize.of(types.getFirst(), codec)
              .map(size -> number(arguments -> size.of(arguments, 0)));
      case ArithmeticFailure failure ->
          Optional.of(number(arguments -> failure.fails(arguments[0], arguments[1]) ? 1 : 0));
      case WrappingFunction wrapping ->
          Optional.of(number(arguments -> wrapping.of(arguments[0], arguments[1])));
      case Pack _ -> Optional.of(pack(CanonicalEncoder.of(types.getFirst(), codec), blobs));
      case Unpack unpack -> {
        CanonicalDecoder decoder = CanonicalDecoder.of(unpack.type(), codec);
        yield Optional.of(
            unpack.ofElement() ? new ElementReader(decoder, blobs) : unpack(decoder, blobs));
      }
      case SetFunction(SetFunction.Kind kind) ->
          Optional.of(
              switch (kind) {
                case SIZE -> size(((Type.SetOf) types.getFirst()).element(), blobs);
                case CONTAINS -> contains(types.getLast(), blobs);
              });
      case TextFunction(TextFunction.Kind kind) ->
          switch (kind) {
            case LENGTH -> Optional.of(length(types.getFirst(), blobs));
            case STARTS_WITH -> Optional.of(startsWith(blobs));
            case CONCAT -> Optional.of(concat(blobs));
            case PREFIX_END -> Optional.empty();
          };
      default -> Optional.empty();
    };
  }

  private static LeafFunction number(ToLongFunction<long[]> function) {
    return (arguments, result) -> {
      result[0] = function.applyAsLong(arguments);
      return true;
    };
  }

  private static LeafFunction pack(CanonicalEncoder encoder, BlobPool blobs) {
    RowBytes buffer = new RowBytes(LeafCodec.BUFFER_BYTES_RETAINED);
    return (arguments, result) -> {
      encoder.write(buffer, arguments, 0);
      result[0] = blobs.intern(buffer.array(), 0, buffer.size());
      buffer.clear();
      return true;
    };
  }

  private static LeafFunction unpack(CanonicalDecoder decoder, BlobPool blobs) {
    return (arguments, result) -> {
      int packed = (int) arguments[0];
      int from = blobs.offset(packed);
      return decoder.read(blobs.page(packed), from, from + blobs.length(packed), result, 0);
    };
  }

  private static LeafFunction size(Type element, BlobPool blobs) {
    SetEncoding.Cursor cursor = new SetEncoding.Cursor(element, blobs);
    return number(arguments -> cursor.count((int) arguments[0]));
  }

  private static LeafFunction contains(Type element, BlobPool blobs) {
    SetEncoding.Cursor cursor = new SetEncoding.Cursor(element, blobs);
    return number(arguments -> cursor.contains((int) arguments[0], arguments, 1) ? 1 : 0);
  }

  private static LeafFunction length(Type type, BlobPool blobs) {
    if (type == Type.Basic.BYTES) {
      return number(arguments -> blobs.length((int) arguments[0]));
    }
    return number(arguments -> {
      int text = (int) arguments[0];
      byte[] page = blobs.page(text);
      int from = blobs.offset(text);
      int codePoints = 0;
      for (int at = from; at < from + blobs.length(text); at++) {
        // Every byte of UTF-8 except 10xxxxxx starts a code point.
        codePoints += (page[at] & 0xc0) == 0x80 ? 0 : 1;
      }
      return codePoints;
    });
  }

  private static LeafFunction startsWith(BlobPool blobs) {
    return number(arguments -> blobs.startsWith((int) arguments[0], (int) arguments[1]) ? 1 : 0);
  }

  private static LeafFunction concat(BlobPool blobs) {
    RowBytes buffer = new RowBytes(LeafCodec.BUFFER_BYTES_RETAINED);
    return (arguments, result) -> {
      int first = (int) arguments[0];
      int second = (int) arguments[1];
      if ((long) blobs.length(first) + blobs.length(second) > TextFunction.CONCAT_BYTES_MAX) {
        return false;
      }
      buffer.writeBytes(blobs.page(first), blobs.offset(first), blobs.length(first));
      buffer.writeBytes(blobs.page(second), blobs.offset(second), blobs.length(second));
      result[0] = blobs.intern(buffer.array(), 0, buffer.size());
      buffer.clear();
      return true;
    };
  }
}
