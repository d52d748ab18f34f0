/** Tests how imported tables choose the column of amounts and the column of their signs. */
import { expect, it } from "@jest/globals";
import {
  readAmounts,
  readBalances,
} from "../../../services/billing/features/imports/read-amounts.ts";
import { readCharges } from "../../../services/billing/features/imports/read-charges.ts";

const house = {
  units: ["1", "2"].map((name) => ({ unitId: name, name, holders: [] })),
  currency: "EUR",
  timeZone: "Europe/Berlin",
  now: new Date("2026-03-01"),
};
const READERS = {
  balances: (input) => readBalances({ ...input, dryRun: true }, house, "debt"),
  fees: (input) => readAmounts(input, house),
  charges: ({ csv, ...options }) => {
    const [head, ...rows] = csv.split("\n");
    const lines = [`${head};text;due`, ...rows.map((row) => `${row};Key;2026-03-31`)];
    return readCharges({ csv: lines.join("\n"), dryRun: true, ...options }, house);
  },
};

/** Imports a table in which `|` separates the rows. Returns the amounts, or the code of the first error. */
const read = (kind, csv, columns?) =>
  READERS[kind]({ csv: csv.replaceAll("|", "\n"), columns }).then(
    ({ rows, faults }) => faults[0]?.code ?? rows.map(({ amount }) => amount),
    ({ data }) => data.errors[0].code,
  );

it.each([
  ["charges", "unit;amount;meter|1;25,00;47,11|2;30,00;51,20"],
  ["charges", "unit;Betrag;Amount (EUR)|1;1,00;25,00|2;2,00;30,00"],
  ["fees", "unit;total;amount|1;300;25|2;360;30"],
  ["balances", "unit;debt;meter|1;25;4711|2;30;5120"],
])("uses the column that has the field's exact name: %s, %s", async (kind, csv) => {
  expect(await read(kind, csv)).toEqual([2_500, 3_000]);
});

it.each([
  ["balances", "Einheit;Soll;Ist lfd. Jahr|1;3000,00;2750,00"],
  ["balances", "unit;owed;paid this year|1;3000,00;2750"],
  ["fees", "Einheit;Gesamt;monatliche Rate|1;3000;250"],
  ["fees", "Einheit;Hausgeld;neu|1;240;270|2;240;270"],
  ["balances", "Einheit;Soll;Ist|1;3000;2400|2;3600;2400"],
  ["charges", "Einheit;Betrag;Vorauszahlung|1;1350,50;1200|2;1100;1200"],
  ["charges", "Einheit;Betrag;Kostenanteil|1;12000,00;240"],
  ["charges", "unit;Betrag;Amount (VAT)|1;119,00;19,00"],
  ["charges", "unit;amount (total);share|1;12.000;3.600"],
])(
  "asks for a column mapping if the heading is only a synonym and another column also contains amounts: %s, %s",
  async (kind, csv) => {
    expect(await read(kind, csv)).toBe("COLUMN_UNDECIDED");
  },
);

it('suggests a column mapping that computes the balance as "due" minus "paid"', async () => {
  const csv = "Wohnung;Soll;Ist lfd. Jahr\n1;3.720,00;3.410,00\n2;3.720,00;3.800,00";
  const { message } = await READERS.balances({ csv }).catch((error) => error);
  const [, advice] = /subtract it with columns=([\w:,]+)/.exec(message);
  expect(await read("balances", csv, advice)).toEqual([31_000, -8_000]);
});

it.each([
  ["0", "3"],
  ["0.0", "3.0"],
  ["41", "42"],
  ["2026", "2026"],
  ["4400", "4400"],
  ["10007", "10311"],
  ["0815", "0420"],
  ["72 m²", "51,5 m²"],
  ["1.4.21", "2.5.22"],
])(
  "does not treat a column with the values %s and %s as an amount column",
  async (first, second) => {
    const csv = `Einheit;Hausgeld;X|1;250,00;${first}|2;300,00;${second}`;
    expect(await read("fees", csv)).toEqual([25_000, 30_000]);
  },
);

it.each([
  ["charges", "unit;Betrag;S/H|1;250;S|2;100;H", [25_000, -10_000]],
  ["charges", "unit;amount;Vorzeichen|1;250;|2;100;-", [25_000, -10_000]],
  ["charges", "unit;amount;S/H|1;250;S|2;100;X", "BALANCE_SIDE_INVALID"],
  ["charges", "unit;amount;S/H|1;-250;S", "BALANCE_SIDE_INVALID"],
  ["charges", "unit;amount;Art|1;250;Heizung|2;100;Guthaben", "SIGNS_UNDECIDED"],
  ["charges", "unit;amount;+/-|1;250;+|2;100;-", "SIGNS_UNDECIDED"],
  ["charges", "unit;amount;Art|1;250;Heizung|2;-100;Guthaben", [25_000, -10_000]],
  ["charges", "unit;amount;Haus;Notiz|1;250;A;-|2;100;C;-", [25_000, 10_000]],
  ["charges", "unit;Betrag;Betrag|1;250;300", "COLUMN_AMBIGUOUS"],
  ["balances", "unit;Forderung;S/H|1;250;S|2;100;H", [25_000, -10_000]],
  ["balances", "unit;debt;status|1;250;arrears|2;100;reminded", [25_000, 10_000]],
  ["balances", "unit;Guthaben;Vorzeichen|1;250;+|2;100;-", [-25_000, 10_000]],
  ["balances", "unit;Saldo;KZ|1;250;S|2;100;H", "SIGNS_UNDECIDED"],
  ["fees", "unit;amount;S/H|1;250;H", "AMOUNT_NEGATIVE"],
])(
  "applies a debit/credit column to the amounts, or reports why it can't: %s, %s",
  async (kind, csv, expected) => {
    expect(await read(kind, csv)).toEqual(expected);
  },
);

it.each([
  ["+", "-", [-25_000, 10_000]],
  ["S", "H", [25_000, -10_000]],
])(
  "reads the debit/credit markers %s and %s in a table where a positive balance means credit",
  async (firstSign, secondSign, expected) => {
    const csv = `unit;Saldo;Vorzeichen\n1;250;${firstSign}\n2;100;${secondSign}`;
    const { rows } = await readBalances({ csv }, house, "credit");
    expect(rows.map(({ amount }) => amount)).toEqual(expected);
  },
);

it("the user can map an ambiguous debit/credit column as `direction`, or ignore it", async () => {
  const csv = "unit;amount;Art|1;250;Nachzahlung|2;100;Guthaben";
  expect(await read("charges", csv, "direction:C")).toEqual([25_000, -10_000]);
  expect(await read("charges", csv, "ignore:C")).toEqual([25_000, 10_000]);
});

const readWarnings = async (kind, csv, options = {}) =>
  (await READERS[kind]({ csv: csv.replaceAll("|", "\n"), ...options })).warnings.map(
    ({ values }) => values.words,
  );

it.each([
  [
    "balances",
    "unit;balance;status|1;150;In arrears|2;40;In credit",
    "In arrears",
    "In credit",
  ],
  [
    "balances",
    "unit;debt;x|1;150;Fehlbetrag|2;40;Überzahlung|2;0;ausgeglichen",
    "Fehlbetrag",
    "Überzahlung",
  ],
  ["balances", "unit;balance;status|1;150;arrears|2;40;ahead", "arrears", "ahead"],
  ["charges", "unit;amount;N/G|1;150;N|2;40;G", "N", "G"],
  ["charges", "unit;amount;x|1;150;|2;40;G", "", "G"],
  ["charges", "unit;amount;x|1;150;N|2;40;", "N", ""],
  ["balances", "unit;amount;x|1;150;-|2;40;G", "-", "G"],
  ["balances", "unit;amount;x|1;150;-|2;40;G|2;10;", "-", "G"],
  ["charges", "unit;amount;x|1;150;N|2;40;G|2;10;", "N", "G"],
])(
  "warns that a column with only two values may mean debit and credit, and applies the user's mapping: %s, %s",
  async (kind, csv, debtWord, creditWord) => {
    expect(await readWarnings(kind, csv)).toEqual([[debtWord, creditWord]]);
    const { rows, faults, warnings } = await READERS[kind]({
      csv: csv.replaceAll("|", "\n"),
      columns: "direction:C",
      ...(debtWord && { debtWord }),
      ...(creditWord && { creditWord }),
    });
    expect([rows[0].amount, rows[1].amount, faults, warnings]).toEqual([
      15_000,
      -4_000,
      [],
      [],
    ]);
  },
);

it.each(["", "-", "n/a"])(
  "warns of a possible debit/credit column even if one cell is '%s', and rejects that row once the column is mapped",
  async (blank) => {
    const csv = `unit;amount;x\n1;150;N\n2;40;G\n2;10;${blank}`;
    expect(await readWarnings("balances", csv)).toEqual([["N", "G"]]);
    const answer = { columns: "direction:C", debtWord: "N", creditWord: "G" };
    expect(await READERS.balances({ csv, ...answer })).toMatchObject({
      faults: [{ path: "line 4, column direction" }],
      warnings: [],
    });
  },
);

it.each([
  ["an amount has a minus", "unit;amount;x|1;150;N|2;-40;G"],
  ["it has one value", "unit;amount;x|1;150;N|2;40;n"],
  ["it has three", "unit;amount;x|1;150;A|2;40;B|2;10;E"],
  ["credit has its own column", "unit;debt;credit;x|1;150;;N|2;;40;G"],
  ["another one has the signs", "unit;amount;x;S/H|1;150;N;S|2;40;G;H"],
  ["it is ignored", "unit;amount;x|1;150;N|2;40;G", { columns: "ignore:C" }],
])(
  "does not warn of a possible debit/credit column if %s",
  async (_, csv, options = {}) => {
    expect(await readWarnings("balances", csv, options)).toEqual([]);
  },
);

it.each(["€(30.00)", "(30.00) €", "(€30.00)", "EUR (30,00)"])(
  "reads %s as credit",
  async (amount) => {
    expect(await read("balances", `unit;amount|1;${amount}`)).toEqual([-3_000]);
  },
);

it.each(["-€(30.00)", "€(30.00", "30 (2)", "$(30.00)"])(
  "rejects the amount %s",
  async (amount) => {
    expect(await read("balances", `unit;amount|1;${amount}`)).toBe("AMOUNT_INVALID");
  },
);

it.each([
  ["Stiege;Top;Betrag|1;1;5|2;1;6|2;2;7", ["1", "2/1", "2/2"]],
  ["Stiege;Top;Betrag|2;1;6", ["2/1"]],
  ["Top;Betrag|1/1;5|2/1;6|Shop;7", ["1", "2/1", "Shop"]],
  ["Top;Eingang;Betrag|2/1;01.03.2026;6", ["2/1"]],
  ["Top;Betrag|1;5", ["STAIRCASE_MISSING"]],
  ["Haus;Stiege;Top;Betrag|A;2;1;5|B;2;1;6", ["UNIT_AMBIGUOUS", "UNIT_AMBIGUOUS"]],
  ["Haus;Stiege;Top;Betrag|A;1;1;5|B;2;1;6", ["1", "2/1"]],
  ["Stiege;Top;Betrag|3;1;5", ["UNIT_UNKNOWN"]],
  ["Stiege;Top;Betrag|A;7;5", ["STAIRCASE_UNCLEAR"]],
])(
  "every import finds the units of %s by staircase and number",
  async (table, expected) => {
    const units = [["1", "1"], ["2/1", "2"], ["2/2", "2"], ["Shop"], ["A7"]].map(
      ([name, staircase]) => ({ unitId: name, name, staircase, holders: [] }),
    );
    const building = { ...house, units };
    const [head, ...lines] = table.split("|");
    const csv = [head, ...lines].join("\n");
    const charges = [
      `${head};text;due`,
      ...lines.map((line) => `${line};Key;2026-03-31`),
    ];
    for (const { rows, faults } of [
      await readBalances({ csv, dryRun: true }, building, "debt"),
      await readAmounts({ csv }, building),
      await readCharges({ csv: charges.join("\n"), dryRun: true }, building),
    ])
      expect([
        ...rows.map((row) => row.unitName ?? row.unit.name),
        ...faults.map(({ code }) => code),
      ]).toEqual(expected);
  },
);
