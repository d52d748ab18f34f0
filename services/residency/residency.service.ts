import { domain } from "#shared/domain/domain";
import { dropOrphans } from "#shared/files/file";
import * as actions from "./actions/index.ts";
import { ensurePlaceWords } from "./buildings/find-building.ts";
import { ensureContactIds } from "./contacts/contact-ids.ts";
import { eraseLoginUnnamed } from "./contacts/erase-login.ts";
import { offer } from "./contacts/offers.ts";
import { residency } from "./contract.ts";
import { createDeps } from "./deps.ts";
import {
  dropDocumentFile,
  REVISIONS,
  readDocument,
  rereadDocument,
  rereadOutdated,
} from "./documents/store.ts";
import { onEmailVerified } from "./handlers/on-email-verified.ts";
import { onRoleChanged } from "./handlers/on-role-changed.ts";
import { onUserDeleted } from "./handlers/on-user-deleted.ts";
import { ensureIndexes, RESIDENCIES } from "./repository.ts";
import { moveIn, moveOut, remind } from "./residencies/timers.ts";
import { endUnit } from "./retirement/last-day.ts";
import { ensureUnitNameIndex, ensureUnitNames } from "./units/unit-names.ts";

export default domain(residency, {
  reads: RESIDENCIES,
  async indexes(db) {
    await ensureIndexes(db);
    await ensureUnitNameIndex(db);
  },
  deps: createDeps,
  migrations: [ensureUnitNames, ensureContactIds, ensurePlaceWords],
  async prepare(backbone) {
    await dropOrphans(backbone.database("residency"), REVISIONS, backbone.clock());
    await rereadOutdated(backbone);
  },
  jobs: [
    moveIn,
    moveOut,
    endUnit,
    remind,
    offer,
    eraseLoginUnnamed,
    readDocument,
    rereadDocument,
    dropDocumentFile,
  ],
  actions,
  handlers: {
    ...onUserDeleted,
    ...onEmailVerified,
    ...onRoleChanged,
  },
});
