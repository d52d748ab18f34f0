/** Generates `docs/developers/limits.md` from the constants that enforce the limits. */

import { maxHeaderSize } from "node:http";
import { MAX_LIMIT } from "#backbone/contracts";
import { MAX_PAYLOAD_BYTES } from "#backbone/operations";
import type { Contract } from "#shared/contract";
import { MAX_EXTRACTION_MS } from "#shared/documents/extract-pdf-text";
import { ALLOWED_FILE_TYPES } from "#shared/files/file";
import {
  LARGE_PICTURE_PIXELS,
  MAX_CONVERSION_SECONDS,
  MAX_PIXELS,
} from "#shared/files/pictures";
import { MAX_SVG_SECONDS } from "#shared/files/resize-in-process";
import { TABLE_LIMITS } from "#shared/tables/limits";
import { POOL_LIMITS } from "#shared/workers/pool";
import { MAX_ACCOUNT_LINES } from "../../services/billing/books/payers/statement.ts";
import {
  MAX_ARCHIVE_FILES,
  MAX_UNPACKED_MB,
} from "../../services/billing/documents/bank-files/archive.ts";
import {
  MAX_PAYER_LENGTH,
  MAX_PAYMENT_TEXT_LENGTH,
  MAX_TRANSFERS,
} from "../../services/billing/documents/bank-files/import-file.ts";
import { MAX_EXPORT_LINES } from "../../services/billing/documents/bank-files/table/read-export.ts";
import {
  MAX_CHARGES,
  MAX_SHEET_ROWS,
} from "../../services/billing/features/imports/schemas.ts";
import { MAX_JOURNAL_LINES } from "../../services/billing/features/reports/journal.ts";
import {
  MAX_CSV_EARNINGS,
  MAX_PDF_EARNINGS,
} from "../../services/billing/sources/payouts/model.ts";
import { MAX_WAITING_CONNECTIONS } from "../../services/gateway/access/listen-queue.ts";
import { MAX_SLOW_WRITES } from "../../services/gateway/access/overload.ts";
import { MAX_DEPTH } from "../../services/gateway/requests/json-guard.ts";
import { buildRoutes } from "../../services/gateway/routes.ts";
import {
  FILE_REQUEST_TIMEOUT_MS,
  RECEIVE_TIMEOUT_MS,
  readGatewaySettings,
} from "../../services/gateway/settings.ts";
import { MAX_UNVERIFIED_PHOTO_BYTES } from "../../services/marketplace/listings/photos.ts";
import { MAX_SHEET_PAGES } from "../../services/residency/codes/codes.ts";
import { MAX_TEXT_LENGTH } from "../../services/residency/documents/model.ts";
import { readEnv } from "../../services/settings.ts";
import { DAILY_LIMITS } from "../../services/tickets/daily-limit.ts";
import * as tickets from "../../services/tickets/desk/page.ts";
import { inlineCode, renderTable } from "./domain-page.ts";

const formatCount = (n: number): string => n.toLocaleString("en");
function formatSize(bytes: number): string {
  if (bytes % 2 ** 20 === 0) return `${bytes / 2 ** 20} MiB`;
  return bytes % 2 ** 10 === 0 ? `${bytes / 2 ** 10} KiB` : `${formatCount(bytes)} bytes`;
}

const TIMED_OUT = "503 `UNAVAILABLE`, or `COMMIT_UNKNOWN` for a write";
const BODY_TOO_LARGE = "413 `BODY_TOO_LARGE`";
const INVALID_INPUT = "422 `INVALID_INPUT`";
const STATEMENT_TOO_LARGE = "413 `STATEMENT_TOO_LARGE`";

function listRouteLimits(contracts: readonly Contract[]): string[][] {
  return buildRoutes(contracts).flatMap(({ method, path, upload, textBody }) => {
    const bytes = (upload ?? textBody)?.maxBytes;
    const label = `${upload || textBody?.otherBytes ? "File" : "Body"} for ${inlineCode(`${method} ${path}`)}`;
    return bytes === undefined ? [] : [[label, formatSize(bytes), BODY_TOO_LARGE]];
  });
}

/** Returns one row for each limit per minute, with the routes that have it. */
function listRateLimits(contracts: readonly Contract[]): string[][] {
  const routesByLimit = Map.groupBy(
    buildRoutes(contracts),
    ({ def }) => def.rest?.perMinute ?? 0,
  );
  routesByLimit.delete(0);
  return [...routesByLimit]
    .sort(([a], [b]) => a - b)
    .map(([limit, routes]) => [
      String(limit),
      routes.map(({ method, path }) => inlineCode(`${method} ${path}`)).join(", "),
    ]);
}

export function renderLimitsPage(contracts: readonly Contract[]): string {
  const { threads, maxWaiting, maxMs, maxMb } = POOL_LIMITS;
  const rows = [
    ["Request line and headers", formatSize(maxHeaderSize), "431, sent by Node.js"],
    [
      "JSON body",
      `${formatSize(readEnv({}).BODY_LIMIT)} (\`BODY_LIMIT\`)`,
      BODY_TOO_LARGE,
    ],
    ["Time for sending a request", `${RECEIVE_TIMEOUT_MS / 1_000} s`, "408"],
    [
      "Time for processing a request",
      `${readEnv({}).REQUEST_TIMEOUT_MS / 1_000} s (\`REQUEST_TIMEOUT_MS\`)`,
      TIMED_OUT,
    ],
    [
      "Time for processing a request that uploads a file",
      `${FILE_REQUEST_TIMEOUT_MS / 1_000} s`,
      TIMED_OUT,
    ],
    [
      "Slow writes to one service, such as tickets",
      `${MAX_SLOW_WRITES} that have taken over ${readGatewaySettings(readEnv({})).slowWriteMs / 1_000} s (4 % of \`REQUEST_TIMEOUT_MS\`), not counting files`,
      "New writes get 503 `OVERLOADED`.",
    ],
    [
      "New connections that wait for a busy gateway",
      `${MAX_WAITING_CONNECTIONS}, if they wait as long`,
      "New writes get 503 `OVERLOADED`.",
    ],
    ["Nesting of JSON", `${MAX_DEPTH} levels`, INVALID_INPUT],
    [
      "A string or array in a body or query",
      "its `maxLength` or `maxItems` in the OpenAPI document",
      INVALID_INPUT,
    ],
    ["Page of a list", `${MAX_LIMIT} items`, INVALID_INPUT],
    ...listRouteLimits(contracts),
    [
      "Picture",
      `${MAX_PIXELS / 1e6} megapixels, converted within ${MAX_CONVERSION_SECONDS} s (an SVG within ${MAX_SVG_SECONDS} s of processor time)`,
      "An avatar or logo gets 415 `PICTURE_UNREADABLE`. Other pictures are stored without a thumbnail.",
    ],
    [
      "All photos of a provider who is not verified",
      formatSize(MAX_UNVERIFIED_PHOTO_BYTES),
      "409 `PHOTOS_TOO_MANY`",
    ],
    [
      "Text of an uploaded PDF",
      `${formatCount(MAX_TEXT_LENGTH)} characters, read within ${MAX_EXTRACTION_MS / 1_000} s`,
      "The whole file is stored, but the search does not find the rest of its text.",
    ],
    [
      "Spreadsheet",
      `${TABLE_LIMITS.maxColumns} columns, and ${formatCount(TABLE_LIMITS.maxLines)} rows that are not empty (${formatCount(MAX_EXPORT_LINES)} in a bank statement)`,
      "422 `TOO_MUCH_WORK`",
    ],
    [
      "Spreadsheet as .xlsx",
      `${formatCount(TABLE_LIMITS.maxCells)} cells, and ${formatSize(TABLE_LIMITS.maxUnpackedBytes)} when unpacked`,
      "422 `TOO_MUCH_WORK`",
    ],
    [
      "Spreadsheet of opening balances or of fee amounts for single units",
      `${formatCount(MAX_SHEET_ROWS)} rows`,
      "422 `TOO_MUCH_WORK`",
    ],
    ["Spreadsheet of charges", `${formatCount(MAX_CHARGES)} rows`, "422 `TOO_MUCH_WORK`"],
    [
      "Bank statement",
      `${formatCount(MAX_TRANSFERS)} incoming payments, and as many outgoing`,
      STATEMENT_TOO_LARGE,
    ],
    [
      "Statement of a payer account",
      `${formatCount(MAX_ACCOUNT_LINES)} lines`,
      "422 `ACCOUNT_STATEMENT_TOO_LONG`",
    ],
    [
      "ZIP archive of bank statements",
      `${formatCount(MAX_ARCHIVE_FILES)} files, ${MAX_UNPACKED_MB} MB unpacked`,
      STATEMENT_TOO_LARGE,
    ],
    [
      "A payment in a bank statement",
      `${formatCount(MAX_PAYMENT_TEXT_LENGTH)} characters for its text, and ${MAX_PAYER_LENGTH} for the payer's name or IBAN`,
      STATEMENT_TOO_LARGE,
    ],
    [
      "PDF with the units' move-in codes (`code-sheet`)",
      `${MAX_SHEET_PAGES} units`,
      "The sheet has the first units. The header `Omitted-Count` says how many are missing.",
    ],
    [
      "Journal as CSV",
      `${formatCount(MAX_JOURNAL_LINES)} lines`,
      "422 `JOURNAL_TOO_LONG`",
    ],
    [
      "Tickets as CSV",
      `${formatCount(tickets.MAX_ROWS)} tickets`,
      "The file has the first tickets. `Omitted-Count` says how many are missing.",
    ],
    [
      "Export of a provider's earnings",
      `${formatCount(MAX_CSV_EARNINGS)} jobs as CSV, ${formatCount(MAX_PDF_EARNINGS)} as PDF`,
      "The file has the newest jobs. `Omitted-Count` says how many are missing.",
    ],
    [
      "Payload of an event",
      formatSize(MAX_PAYLOAD_BYTES),
      "Publishing it throws an error. If a consumer receives such an event, it becomes a dead letter.",
    ],
    [
      "One [heavy task](#heavy-tasks)",
      `${maxMs / 1_000} s, ${maxMb} MB of memory`,
      "422 `TOO_MUCH_WORK`",
    ],
    [
      "Heavy tasks of a node",
      `${threads} running, ${maxWaiting} waiting`,
      "A request gets 503 `UNAVAILABLE`. Event handlers and jobs try again later.",
    ],
  ];
  return `<!-- Generated by \`npm run docs\` from the code. Do not edit. -->

# Limits

This page lists how large requests, files and exports may be. A request that exceeds a limit is rejected quickly, with an error that names the limit. For example,
a JSON body of 200 KiB gets the status 413 with the [error code](errors.md) \`BODY_TOO_LARGE\`. Where a setting is named in brackets, the operator can change the limit.

${renderTable(["What", "Limit", "If it is exceeded"], rows)}

Attachments, documents and photos are accepted by their content, whatever their name. These types are allowed: ${ALLOWED_FILE_TYPES.map((type) => type.split("/")[1]).join(", ")}. **Files are not scanned for viruses,** and are served only as downloads.
An avatar, a logo or the picture of a room may also be an SVG or TIFF file. Only a PNG or WebP copy of it is stored.

## Rate limits

An IP address and an account can each send ${formatCount(readEnv({}).RATE_LIMIT_PER_MINUTE)} requests a minute (\`RATE_LIMIT_PER_MINUTE\`). An IP address can send ${readEnv({}).RATE_LIMIT_AUTH_PER_MINUTE} to the routes for logging in and registering (\`RATE_LIMIT_AUTH_PER_MINUTE\`).
Further requests get 429 \`RATE_LIMITED\`, with the header \`Retry-After\`. Some routes have a lower limit for each caller:

${renderTable(["Requests a minute", "Routes"], listRateLimits(contracts))}

A resident or tradesperson can write ${DAILY_LIMITS.tickets} tickets and ${DAILY_LIMITS.comments} comments on tickets a day (UTC), counted by each node. Staff, API keys and reports of a danger have no such limit.
A higher \`RATE_LIMIT_PER_MINUTE\` raises the daily limits in proportion, and 0 turns off all limits in this section.

## Heavy tasks

Some work takes so much processor time that it would delay other requests. These *heavy tasks* therefore run in separate threads:

- importing and exporting units and people, and reading bank statements
- creating PDF documents and XML invoices
- checking the strength of a password, and calculating public holidays
- detecting the type of a file, and removing the recorded location from a video

A thread starts when the first task arrives, and ends after a minute without a task.

**Imports.** An import is stored in one transaction, and MongoDB aborts a transaction after 60 seconds. The response is then 503, and nothing is stored.

For example, a bank statement of 20 MiB with 75,000 payments takes 21 seconds if MongoDB has 2 GB of cache (one run of \`npm run bench -- statement\`, on two cores of an AMD EPYC).
With 1 GB of cache, the same import can fail and delay other writes. On such a server, split the statement into shorter periods.

**Pictures** are converted by the library libvips in its own threads, two at a time. Pictures above ${LARGE_PICTURE_PIXELS / 1e6} megapixels wait in a separate line and are converted one at a time,
because they can need 4 bytes of memory for each pixel. Avatars, logos and pictures of rooms have a third line, and each is converted in a process of its own.

**The text of an uploaded PDF** is read later by a background job, in a thread of its own.
`;
}
