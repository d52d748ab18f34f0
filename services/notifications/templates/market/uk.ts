import { moment, money, slot, word } from "../words.ts";
import type { MarketTexts } from "./market.ts";

const PROVIDER = word({
  pending_review: "Ваш профіль очікує на розгляд управителя будинку",
  verified: "Вас перевірено: тепер ви можете пропонувати свої послуги",
  rejected: "Ваш профіль відхилено",
  suspended: "Вашу роботу призупинено: нових замовлень не буде",
  verified_in_part: "Тепер ви можете працювати в більшій кількості будинків",
  rejected_in_part: "Деякі з ваших будинків відхилили ваш профіль",
  suspended_in_part: "Вашу роботу призупинено в деяких будинках",
});
const QUOTE = word({
  offered: "знову відкрито",
  declined: "відхилено",
  withdrawn: "відкликано",
  expired: "прострочено",
  closed: "закрито: прийнято іншу пропозицію",
});
const JOB = word({
  in_progress: "роботу розпочато",
  delivered: "роботу виконано: прийміть її або попросіть про зміни",
  changes_requested: "потрібні зміни",
  completed: "замовлення завершено",
  disputed: "виник спір: вирішує управитель будинку",
  cancelled: "замовлення скасовано",
});
const when = slot("uk", "d MMMM yyyy", "за вашим часом");
const at = moment("uk", "d MMMM yyyy");
const sum = money("uk");
const because = (reason: string | null): string =>
  reason === null ? "" : `\n\nПричина: ${reason}`;

export const uk: MarketTexts = {
  provider_to_review: ({ name }) => ({
    title: `${name ?? "Хтось"} хоче працювати у вашому будинку`,
    body: "Перегляньте профіль і підтвердьте його або відхиліть.",
  }),
  provider_status_changed: ({ status, reason }) => ({
    title: PROVIDER(status),
    body: reason === null ? "Подробиці у вашому профілі." : `Причина: ${reason}`,
  }),
  document_expiring: ({ name, expiresAt, timeZone }) => ({
    title: `Незабаром закінчується строк дії документа: ${name}`,
    body: `Додайте новіший до ${at(expiresAt, timeZone)}; без нього нових замовлень не буде.`,
  }),
  quote_requested: ({ title, text }) => ({ title: `Новий запит: ${title}`, body: text }),
  quote_offered: ({ title, price }) => ({
    title: `Пропозиція щодо «${title}»: ${sum(price)}`,
    body: "Прийміть її або напишіть, чого б ви хотіли натомість.",
  }),
  quote_countered: ({ title, price }) => ({
    title: price
      ? `«${title}»: замовник готовий заплатити ${sum(price)}`
      : `«${title}»: замовник має побажання`,
    body: "Зробіть нову пропозицію або залиште попередню.",
  }),
  quote_accepted: ({ title }) => ({
    title: `Вашу пропозицію щодо «${title}» прийнято`,
    body: "Замовлення буде підтверджено, щойно його оплатять.",
  }),
  quote_status_changed: ({ title, status, reason }) => ({
    title: `Запит «${title}» ${QUOTE(status)}`,
    body: reason === null ? "Нічого робити не потрібно." : `Причина: ${reason}`,
  }),
  job_booked: ({ title, ...time }) => ({
    title: `Замовлено: ${title}`,
    body: when(time),
  }),
  job_move_proposed: ({ title, ...time }) => ({
    title: `Інший час для «${title}»?`,
    body: `${when(time)}\n\nПогодьтеся або залиште заброньований час.`,
  }),
  job_moved: ({ title, ...time }) => ({
    title: `Новий час для «${title}»`,
    body: when(time),
  }),
  job_status_changed: ({ title, status, reason, ...time }) => ({
    title: `«${title}»: ${JOB(status)}`,
    body: when(time) + because(reason),
  }),
  job_to_decide: ({ title, reason, ...time }) => ({
    title: `Спір чекає на ваше рішення: ${title}`,
    body: when(time) + because(reason),
  }),
  listing_to_review: ({ title }) => ({
    title: `Послугу приховано: ${title}`,
    body: "Автоматична перевірка має сумніви щодо тексту. Схваліть його або залиште прихованим.",
  }),
  listing_status_changed: ({ title, to }) => ({
    title: `«${title}»: ${to === "hidden" ? "приховано до перевірки" : "знову видно"}`,
    body:
      to === "hidden"
        ? "Змініть текст або зачекайте на управителя будинку."
        : "Мешканці знову її бачать.",
  }),
  review_to_check: ({ title }) => ({
    title: `Відгук приховано: ${title}`,
    body: "Автоматична перевірка має сумніви щодо тексту. Схваліть його або залиште прихованим.",
  }),
  review_status_changed: ({ title, to }) => ({
    title: `Ваш відгук про «${title}»: ${to === "hidden" ? "приховано до перевірки" : "знову видно"}`,
    body:
      to === "hidden" ? "Управитель будинку його перегляне." : "Інші можуть його читати.",
  }),
  payout_created: ({ paid, jobs }) => ({
    title: `${sum(paid)} вже на шляху до вашого банку`,
    body: `Кількість замовлень: ${jobs}.`,
  }),
  review_waiting: ({ title }) => ({
    title: `Вас оцінили за «${title}»`,
    body: "Ви побачите відгук, щойно напишете свій, або через тиждень.",
  }),
};
