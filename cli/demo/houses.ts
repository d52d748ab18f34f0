/** The data from which one of the demo's two buildings is created. */
export interface House {
  profile: { name: string; address: string; timeZone: string; contact: string };
  /** One row per flat: the flat's name, its share of the building's costs, and its owner's name. */
  owners: readonly (readonly [string, number, string])[];
  iban: string;
  prefix: string;
  /** The bank account's balance at the start of the history. This and all other amounts are in cents. */
  openingBalance: number;
  monthlyFee: number;
  /** The number of months for which fees are charged, starting two months ago. With 3, the current month is included. */
  months: number;
  /** An owner who starts with a debt of `amount`, and never pays an invoice. */
  debtor: { unit: string; name: string; amount: number };
  /**
   * The text that these payers put on their last bank transfer instead of the invoice's reference, by payer name. The
   * manager must then match these transfers by hand.
   */
  unclearTransferTexts: Readonly<Record<string, string>>;
}

const SHARED_FIELDS = {
  timeZone: "Europe/Berlin",
  contact: "Linden Property Management, +49 30 901820",
};

export const LINDEN: House = {
  profile: {
    name: "Linden Court",
    address: "12 Linden Street, 10969 Berlin",
    ...SHARED_FIELDS,
  },
  // The flats A 1.01 and A 2.01 are missing from this list, because other steps of the demo create them with their
  // owners. Those steps also add tenants to A 1.02 and A 2.02.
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
  unclearTransferTexts: {
    "Jonas Weber": "Flat",
    "Sofia Rossi": "House money, thank you",
  },
};

export const BIRCH: House = {
  profile: {
    name: "Birch House",
    address: "5 Birch Road, 10559 Berlin",
    ...SHARED_FIELDS,
  },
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
  unclearTransferTexts: { "Marco Conti": "Fee" },
};

/** These owners have no e-mail address, so the demo also has invoices that must be sent by post. */
export const OWNERS_WITHOUT_EMAIL = ["Helga Brandt", "Karl Vogel", "Ingrid Dörfler"];
