/** The two buildings of the demo. */
export interface House {
  place: { name: string; address: string; timeZone: string; contact: string };
  /** Flat, share and owner. */
  owners: readonly (readonly [string, number, string])[];
  iban: string;
  prefix: string;
  /** Amounts are in cents. */
  openingBalance: number;
  monthlyFee: number;
  /** How many of the last three months are charged. */
  months: number;
  /** Brings this debt along, and pays nothing. */
  debtor: { unit: string; name: string; amount: number };
  /** In the last charged month these payers quote no reference, so their transfers wait for the manager. */
  vagueTexts: Readonly<Record<string, string>>;
}

const FIRM = {
  timeZone: "Europe/Berlin",
  contact: "Linden Property Management, +49 30 901820",
};

export const LINDEN: House = {
  place: { name: "Linden Court", address: "12 Linden Street, 10969 Berlin", ...FIRM },
  // A 1.01 and A 2.01 have their owners already, and A 1.02 and A 2.02 are let.
  owners: [
    ["A 0.01", 280, "Helga Brandt"],
    ["A 0.02", 170, "Yusuf Demir"],
    ["A 1.02", 190, "Otto Lindner"],
    ["A 2.02", 190, "Greta Sommer"],
    ["A 3.01", 310, "Olena Kovalenko"],
    ["A 3.02", 190, "Dieter Falk"],
    ["A 4.01", 340, "Amira Haddad"],
    ["A 4.02", 210, "Jonas Weber"],
    ["B 0.01", 230, "Marta Nowak"],
    ["B 0.02", 220, "Karl Vogel"],
    ["B 1.01", 260, "Linh Tran"],
    ["B 1.02", 240, "Paul Richter"],
    ["B 2.01", 260, "Sofia Rossi"],
    ["B 2.02", 240, "Emil Hartmann"],
    ["B 3.01", 260, "Priya Nair"],
    ["B 3.02", 240, "Lukas Berger"],
    ["B 4.01", 285, "Hanna Keller"],
    ["B 4.02", 265, "Tomas Silva"],
  ],
  iban: "DE89370400440532013000",
  prefix: "LIN",
  openingBalance: 1_840_000,
  monthlyFee: 550_000,
  months: 3,
  debtor: { unit: "A 3.02", name: "Dieter Falk", amount: 41_800 },
  vagueTexts: { "Jonas Weber": "Flat", "Sofia Rossi": "House money, thank you" },
};

export const BIRCH: House = {
  place: { name: "Birch House", address: "5 Birch Road, 10559 Berlin", ...FIRM },
  owners: [
    ["1", 120, "Ingrid Dörfler"],
    ["2", 130, "Mehmet Aydin"],
    ["3", 120, "Clemens Roth"],
    ["4", 130, "Nadia Petrenko"],
    ["5", 120, "Felix Sander"],
    ["6", 130, "Ruth Engel"],
    ["7", 110, "Marco Conti"],
    ["8", 140, "Lena Winter"],
  ],
  iban: "DE02120300000000202051",
  prefix: "BIR",
  openingBalance: 720_000,
  monthlyFee: 220_000,
  months: 2,
  debtor: { unit: "5", name: "Felix Sander", amount: 13_200 },
  vagueTexts: { "Marco Conti": "Fee" },
};

/** They get letters. */
export const WITHOUT_EMAIL = ["Helga Brandt", "Karl Vogel", "Ingrid Dörfler"];
