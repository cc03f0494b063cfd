// The variables of raft-core and their types, which tools/xtask takes from DWARF and stores in the debug module.

/** A type is an index into `VariableTable.types`. */
export type Member = [name: string, offset: number, type: number];

/** `name` has no path and no type arguments. `item` is the type of what it holds or points to. */
export type Layout = { name: string; size: number } & (
  | { kind: 'bool' | 'unsigned' | 'signed' | 'opaque' }
  | { kind: 'pointer'; item: number }
  | { kind: 'array'; item: number; length: number }
  | { kind: 'constants'; names: Record<string, string> }
  | { kind: 'struct'; fields: Member[]; item: number | null; isCore: boolean }
  | { kind: 'enum'; tag: Member | null; variants: Record<string, number> }
);

export interface Variable {
  name: string;
  type: number;
  /** The parameter of the wasm function that the first offset is added to. `null` stands for the frame. */
  parameter: number | null;
  /** Each further offset is added to the pointer at the address so far. `null` if the location is unknown. */
  offsets: number[] | null;
}

export interface FunctionInfo {
  name: string;
  frameSize: number;
  /** The names of its `externref` locals. Several variables can share one. */
  names: string[];
  variables: Variable[];
  /** The indices of the variables in scope, the innermost first. */
  scopes: [file: string, variables: number[]][];
}

export interface VariableTable {
  /** By their indices in the module. */
  functions: Record<number, FunctionInfo>;
  types: Layout[];
}

/** `null` for the module of `npm start -- --dwarf`, which has no table. */
export function variableTable(module: WebAssembly.Module): VariableTable | null {
  const [section] = WebAssembly.Module.customSections(module, 'variables');
  return section ? withCapturedSlices(JSON.parse(new TextDecoder().decode(section))) : null;
}

/** DWARF describes a slice that a closure has captured as its first item. The closure's own type has the whole slice. */
function withCapturedSlices(table: VariableTable): VariableTable {
  const { functions, types } = table;
  const fieldsOf = (type?: Layout) => (type?.kind === 'struct' ? type.fields : []);
  const variables = Object.values(functions).flatMap((it) => it.variables);
  for (const [capture, offset, slice] of types.filter(({ name }) => name.startsWith('{closure')).flatMap(fieldsOf)) {
    const pointer = types[fieldsOf(types[slice]).find(([name]) => name === 'data_ptr')?.[2] ?? -1];
    if (pointer?.kind !== 'pointer') continue;
    for (const variable of variables) {
      const { name, type, offsets } = variable;
      if (type === pointer.item && offsets?.at(-2) === offset && capture === `_ref__${name.replaceAll('.', '__')}`)
        Object.assign(variable, { type: slice, offsets: offsets.slice(0, -1) });
    }
  }
  return table;
}
