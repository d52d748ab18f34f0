/** Describes a response field that the current code may return differently than the recorded release did. */
export interface AllowedChange {
  /** The stored format that the change applies to. By default, all formats. */
  format?: number;
  /** The user whose responses the change applies to. By default, all users. */
  as?: string;
  route: RegExp;
  field: RegExp;
  /** A pattern for the recorded value. By default, any value. */
  was?: RegExp;
  /** A pattern for the current value. By default, any value. */
  is?: RegExp;
  reason: string;
}

const TRADESPERSON = "clara.clean@example.com";
const NO_NEIGHBOUR = "A tradesperson is no neighbour.";
const RECORDED_BY_STAFF = "A ticket that a caretaker has recorded goes to the building.";

/**
 * Returns the recorded effects without the tradesperson's notifications of posts, which the current code doesn't send.
 */
export function omitTradespersonPosts(
  effects: Record<string, string[]>,
): Record<string, string[]> {
  const key = `${TRADESPERSON} /notifications?limit=100`;
  return {
    ...effects,
    ...(effects[key] && { [key]: effects[key].filter((type) => type !== "posts") }),
  };
}

export const CHANGED: readonly AllowedChange[] = [
  {
    as: TRADESPERSON,
    route: /\/(documents|posts)\b/,
    field: /^(\(status\)|items\.length)$/,
    reason: NO_NEIGHBOUR,
  },
  {
    as: TRADESPERSON,
    route: /^\/(members|notifications|start|unread|users\/me\/export)$/,
    field:
      /^(items|posts)\.length$|(^|^unread\.)notifications$|notifications\[\]\.(title|body)$/,
    reason: NO_NEIGHBOUR,
  },
  {
    as: TRADESPERSON,
    route: /^\/jobs\/\{id\}$/,
    field: /^contact$/,
    reason: "A provider has the customer's contact details until the job ends.",
  },
  {
    route: /^\/ops\/jobs$/,
    field: /^items\.length$/,
    reason: "A job withdraws the tradesperson's notifications of posts.",
  },
  {
    route: /^\/(notifications|users\/me\/export)$/,
    field: /(items|notifications)\[\]\.(title|body)$/,
    is: /^(?!undefined$|null$)\S/,
    reason: "The text is made when it is read, and many have been reworded.",
  },
  {
    route: /./,
    field: /(^d|\.d|deniedD)anger\.advice$/,
    is: /112/,
    reason: "The safety advice is made when it is read, and has been corrected.",
  },
  {
    route: /^\/search$/,
    field: /^items\[\]\.snippet$/,
    was: /<mark>radiator<\/mark>.* warm /,
    reason: "Words of the same concept are marked too.",
  },
  {
    format: 13,
    route: /^\/start$/,
    field: /^work\[\]\.count$/,
    was: /^2$/,
    is: /^3$/,
    reason: "A request for a partner counts as a request to join.",
  },
  {
    format: 1,
    route: /^\/ops\/search\/rebuild$/,
    field: /^(state|phase|startedAt|events|documents)$/,
    reason: "An index with earlier word rules is rebuilt at the start.",
  },
  {
    route: /\/documents(\/\{id\})?$/,
    field: /^(items\[\]\.)?version$/,
    reason:
      "The text of a PDF is read again, in paragraphs, and the search takes only a newer version.",
  },
  {
    route: /\/period-check$/,
    field: /^warnings\.length$/,
    reason: "It also warns of fees that were issued after the last day.",
  },
  {
    route: /\/debtors$/,
    field: /^items\[\]\.oldestDueAt$/,
    reason: "It left out opening balances, although they counted as overdue.",
  },
  {
    route: /^\/(ops\/(events|deliveries|counts)|notifications|buildings\/\{id\}\/audit)$/,
    field: /^nextCursor$/,
    reason: "A cursor is tied to the name of its database, which each run chooses anew.",
  },
  {
    route: /^\/buildings\/\{id\}\/journal\.csv$/,
    field: /^rows\[\]\.document$/,
    was: /-CN-/,
    reason: "A credit note gave its number to all entries about its invoice.",
  },
  {
    route: /^\/buildings\/\{id\}\/journal\.csv$/,
    field: /^rows\[\]\.document$/,
    was: /^$/,
    reason:
      "A payment on an open day names the invoices or the booking that it has paid.",
  },
  {
    route: /\/(earnings|letters|statement)\.pdf$/,
    field: /^sha256$/,
    reason: "The file is made at each request, and no two have the same bytes.",
  },
  {
    format: 3,
    route: /\/(journal\.csv|statement)$/,
    field: /^(rows|lines)\.length$/,
    reason: "Two new entries move each reversal to the day of its mistake.",
  },
  {
    route: /^\/tickets\/export$/,
    field: /^rows\.length$/,
    reason: "It left out merged tickets.",
  },
  {
    route: /^\/ops\/billing\/reconciliation$/,
    field: /^items\.length$/,
    reason: "It asks the payment provider, whose data are not in the recording.",
  },
  {
    route: /retirement-preview$/,
    field: /^affected\.(codes|contacts)$/,
    reason: "It counted used codes, and residents as contacts too.",
  },
  {
    route: /^\/payer-accounts\/\{id\}\/statement$/,
    field: /^lines\[\]\.text$/,
    is: /^(Price|Paid in advance|Refunded|Held back) /,
    reason: "A job's lines say which step of the job they are.",
  },
  {
    route: /^\/tickets(\/\{id\})?$/,
    field: /^(items\[\]\.)?version$/,
    reason: RECORDED_BY_STAFF,
  },
  {
    as: "sam.staff@example.com",
    route: /^\/(start|users\/me\/export)$/,
    field: /^(services\.tickets\.)?tickets\.length$/,
    reason: RECORDED_BY_STAFF,
  },
];
