import { createLeavingHandler } from "#shared/access/holdings";
import { domain } from "#shared/domain/domain";
import { deleteOrphanedFiles } from "#shared/files/file";
import * as actions from "./actions/index.ts";
import { eraseWithoutNameJob } from "./contacts/erase-login.ts";
import { offerUnitsJob } from "./contacts/offers.ts";
import { residency } from "./contract.ts";
import { createDeps } from "./deps.ts";
import { deleteDocumentFileJob, extractTextJob, REVISIONS } from "./documents/store.ts";
import { onEmailVerified } from "./handlers/on-email-verified.ts";
import { onUserDeleted } from "./handlers/on-user-deleted.ts";
import { holdings } from "./leaving/holdings.ts";
import { askAboutHouseholdJob } from "./leaving/household.ts";
import { documentCleaning } from "./migrations/clean-files.ts";
import { ensureContactIds } from "./migrations/contact-ids.ts";
import { confirmFirstDays } from "./migrations/first-days.ts";
import { reextractOutdatedTexts, reextractTextJob } from "./migrations/paragraphs.ts";
import { linkPartners } from "./migrations/partners.ts";
import {
  eraseDeletedSellers,
  eraseDeletedSellersJob,
} from "./migrations/predecessor-details.ts";
import {
  completeUnitHistories,
  markVacatedResidencies,
} from "./migrations/retirements.ts";
import { ensureSearchWords } from "./migrations/search-words.ts";
import { ensureShares } from "./migrations/shares.ts";
import { ensureUnitNames } from "./migrations/unit-names.ts";
import { ensureVerifiedAt } from "./migrations/verified-at.ts";
import { CONTACTS, ensureIndexes, RESIDENCIES } from "./repository.ts";
import { moveInJob, moveOutJob, remindJob } from "./residencies/timers.ts";
import { endUnitJob } from "./retirement/last-day.ts";
import { ensureUnitNameIndex } from "./units/unit-names.ts";

export default domain(residency, {
  reads: RESIDENCIES,
  buildingSources: {
    "/contacts": { collection: CONTACTS, idField: "id" },
  },
  async indexes(db) {
    await ensureIndexes(db);
    await ensureUnitNameIndex(db);
  },
  deps: createDeps,
  migrations: [
    ensureUnitNames,
    ensureContactIds,
    ensureSearchWords,
    ensureShares,
    ensureVerifiedAt,
    documentCleaning.migration,
    confirmFirstDays,
    eraseDeletedSellers,
    reextractOutdatedTexts,
    completeUnitHistories,
    markVacatedResidencies,
    linkPartners,
  ],
  async prepare(backbone) {
    await deleteOrphanedFiles(
      backbone.database("residency"),
      REVISIONS,
      backbone.clock(),
    );
  },
  jobs: [
    moveInJob,
    moveOutJob,
    endUnitJob,
    remindJob,
    askAboutHouseholdJob,
    offerUnitsJob,
    eraseWithoutNameJob,
    eraseDeletedSellersJob,
    extractTextJob,
    reextractTextJob,
    deleteDocumentFileJob,
    documentCleaning.job,
  ],
  actions,
  handlers: {
    ...onUserDeleted,
    ...onEmailVerified,
    "user.role_changed": createLeavingHandler(holdings),
  },
});
