/* Schemas and decoded values as people read them. */

export const FORMATS = {
  AVRO: 'Avro',
  JSON: 'JSON Schema',
  PROTOBUF: 'Protobuf',
  CBOR: 'CBOR',
  MSGPACK: 'MessagePack',
};
export const LEVELS = {
  NONE: 'New versions are not checked for compatibility.',
  BACKWARD: 'A new version must be able to read data written with the latest version.',
  FORWARD: 'The latest version must be able to read data written with a new version.',
  FULL: 'A new version and the latest version must be able to read each other’s data.',
  BACKWARD_TRANSITIVE: 'A new version must be able to read data written with any earlier version.',
  FORWARD_TRANSITIVE: 'All earlier versions must be able to read data written with a new version.',
  FULL_TRANSITIVE: 'A new version and all earlier versions must be able to read each other’s data.',
};
/** Comparing takes as many steps as the lines of both multiplied. */
const STEPS_MAX = 4_000_000;

/** As JSON.parse, but a number keeps its digits where the browser can: ids have more than a double holds. */
export const exactly = (text) =>
  JSON.parse(text, (_, value, token) =>
    typeof value === 'number' && token?.source && String(value) !== token.source
      ? JSON.rawJSON(token.source)
      : value,
  );
export const isNested = (value) =>
  typeof value === 'object' && value !== null && !JSON.isRawJSON?.(value);

export function laidOut(schema, type) {
  try {
    return type === 'PROTOBUF' ? schema.trimEnd() : JSON.stringify(exactly(schema), null, 2);
  } catch {
    return schema;
  }
}

/** The lines of both as [tag, line], with `del` and `ins` for what differs; null if they are too long. */
export function compared(before, after) {
  const [a, b] = [before.split('\n'), after.split('\n')];
  if (a.length * b.length > STEPS_MAX) return null;
  // A line that only gets a comma, because another follows it, has not changed.
  const [x, y] = [a, b].map((lines) => lines.map((line) => line.replace(/,$/, '')));
  const common = Array.from({ length: a.length + 1 }, () => new Uint16Array(b.length + 1));
  for (let i = a.length - 1; i >= 0; i--)
    for (let j = b.length - 1; j >= 0; j--)
      common[i][j] =
        x[i] === y[j] ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
  const lines = [];
  for (let i = 0, j = 0; i < a.length || j < b.length; ) {
    if (x[i] === y[j]) {
      lines.push(['span', b[j++]]);
      i++;
    } else if (j === b.length || (i < a.length && common[i + 1][j] >= common[i][j + 1]))
      lines.push(['del', a[i++]]);
    else lines.push(['ins', b[j++]]);
  }
  return lines;
}
