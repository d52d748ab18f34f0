import { checkVersion, NotFoundError, newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { save } from "#shared/mongo/save";
import { publishCorrection } from "../../../documents/basics/audit.ts";
import {
  checkPlausibleDay,
  checkPlausibleTerm,
} from "../../../documents/basics/plausible-days.ts";
import {
  PeriodBackwardsError,
  TaxRateError,
} from "../../../documents/invoices/errors.ts";
import {
  checkManages,
  findSettings,
  invoices,
} from "../../../documents/invoices/repository.ts";
import { rescheduleAfterChange, scheduleNextPeriod } from "../automatic-runs.ts";
import { compareRun } from "../compare-run.ts";
import { AmountMissingError } from "../errors.ts";
import { loadChargingContext, loadSettingsWithCurrency } from "../load-charging.ts";
import { newPlan, parsePeriod, viewPlan } from "../plan.ts";
import { keepFormerAmount, keepRatesBefore } from "../rates.ts";
import {
  findPlan,
  loadActiveInvoices,
  loadReplacedInvoices,
  plans,
  runs,
} from "../repository.ts";
import { viewCharge } from "../views.ts";

export const createPlan = implement(
  "billing.createPlan",
  async ({ params, actor, store, call, now }) => {
    const { id: buildingId, ...input } = params;
    checkManages(actor, buildingId);
    const { settings } = await loadSettingsWithCurrency(
      { db: store.db, call, now },
      buildingId,
    );
    checkPlausibleTerm("", input, now);
    const plan = newPlan(newId(), input, buildingId, now);
    if (plan.to !== null && plan.to < plan.from) throw new PeriodBackwardsError();
    if ((plan.taxCategory === "S") !== plan.taxRate > 0) throw new TaxRateError();
    return store.inTransaction(async (tx) => {
      await plans(tx).insertOne(plan);
      await scheduleNextPeriod(tx, plan, settings.house.timeZone);
      return viewPlan(plan);
    });
  },
);

export const listPlans = implement(
  "billing.listPlans",
  async ({ params, actor, store }) => {
    checkManages(actor, params.id);
    return findPage(plans(store.db), { buildingId: params.id }, params, viewPlan);
  },
);

export const getPlan = implement("billing.getPlan", async ({ params, actor, store }) =>
  viewPlan(await findPlan(store.db, params.id, actor)),
);

export const updatePlan = implement(
  "billing.updatePlan",
  async ({ params, actor, ifMatch, store, now }) => {
    const { id, amountFrom, ...changes } = params;
    await findPlan(store.db, id, actor);
    checkPlausibleTerm("", changes, now);
    if (amountFrom) checkPlausibleDay("/amountFrom", amountFrom, now);
    if (amountFrom && changes.amount === undefined) throw new AmountMissingError();
    return store.inTransaction(async (tx) => {
      const plan = await plans(tx).findOne({ _id: id });
      if (!plan) throw new NotFoundError("The charge plan");
      checkVersion(plan, ifMatch);
      const day = amountFrom && parsePeriod(plan, amountFrom, "/amountFrom").from;
      const { from, to } = { ...plan, ...changes };
      if (to !== null && to < from) throw new PeriodBackwardsError();
      const updatedPlan = await save(tx, plans, plan, {
        ...changes,
        ...(day
          ? { earlierRates: keepRatesBefore(plan, day) }
          : keepFormerAmount(plan, changes.amount)),
      });
      if (updatedPlan.automatic !== plan.automatic || updatedPlan.to !== plan.to) {
        const { house } = await findSettings(tx, plan.buildingId);
        await rescheduleAfterChange(tx, updatedPlan, house.timeZone);
      }
      if (day || updatedPlan.amount !== plan.amount)
        publishCorrection(tx, "plan_amount_changed", plan, {
          amount: updatedPlan.amount,
          ...(day && { day }),
        });
      return viewPlan(updatedPlan);
    });
  },
);

export const previewPlan = implement(
  "billing.previewPlan",
  async ({ params, actor, store: { db }, call, now }) => {
    const plan = await findPlan(db, params.id, actor);
    const { period } = params;
    const chargingContext = await loadChargingContext({ call, db, now }, plan, period);
    const { names } = chargingContext;
    const run = await runs(db).findOne({ planId: plan._id, period });
    const activeInvoices = await loadActiveInvoices(invoices(db), run);
    const {
      span,
      charges,
      missingCharges,
      open: unitsWithoutPayer,
      wrongInvoices,
      outdatedDrafts,
      mispricedInvoices,
    } = compareRun(
      chargingContext,
      activeInvoices,
      await loadReplacedInvoices(invoices(db), run),
    );
    return {
      ...span,
      total: charges.reduce((sum, { amount }) => sum + amount, 0),
      charges: charges.map(viewCharge(names)),
      missing: missingCharges.map(viewCharge(names)),
      runId: run?._id ?? null,
      outdated: outdatedDrafts.length,
      mispriced: mispricedInvoices.length,
      wrong: wrongInvoices.length,
      open: unitsWithoutPayer,
    };
  },
);
