import { dangerTexts } from "./danger.ts";
import { uk as mail } from "./mail/uk.ts";
import { uk as market } from "./market/uk.ts";
import type { Catalogue } from "./templates.ts";
import { VISIT_TEXTS } from "./visit-texts.ts";
import { lines, word } from "./words.ts";

const STATUS = word({
  open: "знову відкрита",
  in_progress: "у роботі",
  deferred: "відкладена",
  resolved: "вирішена",
  closed: "закрита",
  cancelled: "скасована",
});
const ROLE = word({
  manager: "управитель",
  staff: "працівник будинку",
  provider: "постачальник послуг",
});
const FACTOR = word({
  enabled: "Відтепер для входу потрібен код із вашого застосунку-автентифікатора.",
  disabled: "Для входу достатньо пароля.",
  reset: "Адміністратор вимкнув його. Увійдіть з паролем і налаштуйте його заново.",
});
/** Why a plan can't be charged. */
const UNCHARGED = word({
  SHARES_NOT_WHOLE: "Частки всіх приміщень не дають разом 100 %.",
  SHARE_MISSING: "В одного з приміщень немає частки.",
  AREA_MISSING: "Площа одного з приміщень невідома.",
  PLAN_WITHOUT_UNITS: "У будинку немає приміщень.",
});
/** Why a webhook is disabled. */
const UNHEARD = word({
  gone: "Він відповів, що його більше немає (410).",
  failing: "Одне повідомлення не вдалося доставити протягом доби, і жодне пізніше теж.",
  owner_not_manager: "Ви більше не керуєте одним із його будинків.",
  key_ended: "Його налаштовано ключем API, який відкликано або прострочено.",
  secret_exposed:
    "Його секрет знає особа, яка більше не має доступу. Створіть новий секрет.",
});
const REASON = word({
  rejected: "Вашу заявку на проживання відхилено.",
  ended: "Ваше проживання завершено.",
  revoked: "Ваше проживання скасовано.",
});
const CHANNEL = word({
  email: "вашу електронну адресу",
  sms: "ваш номер телефону",
  push: "ваш пристрій",
});
const SHOWN = word({
  visible: "знову видно",
  hidden: "приховано до перевірки",
  removed: "видалено",
});
const CONTENT = word({ post: "Допис", comment: "Коментар", message: "Повідомлення" });
const SOURCE = word({
  flags: "На нього поскаржилися мешканці.",
  ai: "Його позначила автоматична перевірка.",
  revision: "Його змінено після рішення.",
});
const UNASSIGNED = word({
  by_staff: "Призначення скасовано. Призначте заявку комусь іншому.",
  role_ended: "Виконавець більше не працює в будинку. Призначте заявку комусь іншому.",
  account_deleted: "Виконавець видалив обліковий запис. Призначте заявку комусь іншому.",
});
const CLOCK = word({ first_response: "Перша відповідь", solution: "Вирішення" });
const BOOKING = word({
  pending_payment: "очікує на оплату",
  pending_approval: "очікує на схвалення",
  confirmed: "підтверджено",
  rejected: "відхилено",
  expired: "прострочено",
  no_show: "знято: ніхто не прийшов",
  completed: "завершено",
});
const FAILED = word({
  refused: "Банк відхилив платіж.",
  declined: "Банк відхилив картку забагато разів.",
  expired: "Оплата не надійшла вчасно.",
  cancelled: "Оплату скасовано.",
});
const DISPUTE = word({
  opened: "Банк забрав кошти до ухвалення рішення.",
  won: "Рішення на користь будинку: кошти повернуто.",
  lost: "Рішення на користь платника: кошти втрачено.",
});
const INQUIRY = word({
  opened:
    "Банк лише надіслав запит і коштів не забирав. Дайте відповідь у платіжному сервісі.",
  won: "Запит банку закрито. Коштів не забрано.",
});
const whyReturned = (isBounce: boolean): string =>
  isBounce
    ? "Банк повернув пряме списання без оплати."
    : "Банк забрав кошти після оскарження.";
const { when, at, on, sum } = mail;
const someone = (name: string | null): string => name ?? "Колишній мешканець";
const among = (building: string | null): string =>
  `Він є серед документів ${building === null ? "вашого будинку" : `будинку «${building}»`}.`;

export const uk: Catalogue = {
  texts: {
    ...dangerTexts.uk,
    ...market,
    ...VISIT_TEXTS.uk,
    welcome: ({ displayName }) => ({
      title: `Вітаємо, ${displayName}`,
      body: "Тут можна повідомляти про проблеми та знайомитися із сусідами. Якщо вашого помешкання ще не видно, попросіть код в управителя.",
    }),
    verify_email: ({ displayName, link, token, expiresAt, timeZone }) => ({
      title: "Підтвердьте електронну адресу",
      body: `Вітаємо, ${displayName}!\n\nПідтвердьте електронну адресу за цим посиланням до ${at(expiresAt, timeZone)}:\n\n${link}\n\nабо цим кодом:\n\n${token}\n\nЯкщо ви не реєструвалися, не зважайте на цей лист.`,
    }),
    reset_password: ({ displayName, link, token, expiresAt, timeZone }) => ({
      title: "Задайте новий пароль",
      body: `Вітаємо, ${displayName}!\n\nЗадайте новий пароль за цим посиланням до ${at(expiresAt, timeZone)}:\n\n${link}\n\nабо цим кодом:\n\n${token}\n\nЯкщо ви цього не просили, не зважайте на цей лист: нічого не змінилося.`,
    }),
    email_change_old: ({ displayName, email, link, expiresAt, timeZone }) => ({
      title: "Змінити електронну адресу?",
      body:
        link === null
          ? `Вітаємо, ${displayName}!\n\nАдресою вашого облікового запису стає ${email}: адміністрації повідомили, що ви більше не маєте доступу до цієї скриньки.\n\nЯкщо це не так, змініть пароль і одразу повідомте управителя будинку.`
          : `Вітаємо, ${displayName}!\n\nАдресою вашого облікового запису має стати ${email}. Погодьтеся за цим посиланням до ${at(expiresAt, timeZone)}:\n\n${link}\n\nНова адреса отримає власне посилання; потрібні обидва.\n\nЯкщо це були не ви, не відкривайте посилання і змініть пароль: хтось його знає.`,
    }),
    email_change_new: ({ displayName, link, expiresAt, timeZone }) => ({
      title: "Підтвердьте нову електронну адресу",
      body: `Вітаємо, ${displayName}!\n\nЦя адреса має стати адресою вашого облікового запису. Підтвердьте її за цим посиланням до ${at(expiresAt, timeZone)}:\n\n${link}\n\nСтара адреса отримає власне посилання; потрібні обидва.\n\nЯкщо ви нічого про це не знаєте, не зважайте на цей лист.`,
    }),
    second_factor_changed: ({ change }) => ({
      title: "Другий фактор вашого облікового запису змінено",
      body: `${FACTOR(change)} Якщо це були не ви, негайно запросіть новий пароль.`,
    }),
    webhook_disabled: ({ host, reason }) => ({
      title: `Ваш вебхук на ${host} вимкнено`,
      body: `${UNHEARD(reason)} Події туди більше не надсилаються. Увімкніть його знову, коли він буде готовий.`,
    }),
    already_registered: ({ displayName }) => ({
      title: "У вас уже є обліковий запис",
      body: `Вітаємо, ${displayName}!\n\nХтось щойно зареєструвався з вашою електронною адресою. У вас уже є обліковий запис: увійдіть у нього або попросіть новий пароль, якщо забули свій.\n\nЯкщо це були не ви, не зважайте на цей лист: нічого не змінилося.`,
    }),
    invitation: ({ building, unit, link, expiresAt, timeZone }) => ({
      title: `Приєднуйтеся до будинку ${building}`,
      body: `Вітаємо!\n\nУправитель будинку ${building} запрошує вас приєднатися до нього онлайн: ваше помешкання там — ${unit}. Повідомляйте про несправності, читайте оголошення, бронюйте спільні приміщення.\n\nПрийміть запрошення за цим посиланням до ${at(expiresAt, timeZone)}:\n\n${link}\n\nЯкщо ви там не живете, не зважайте на цей лист.`,
    }),
    staff_invitation: ({ building, role, link, expiresAt, timeZone }) => ({
      title: `Робота в будинку ${building}`,
      body: `Вітаємо!\n\nУправитель будинку ${building} запрошує вас приєднатися як ${ROLE(role)}: ви бачитимете, про що там повідомляють, і зможете відповідати.\n\nПрийміть запрошення за цим посиланням до ${at(expiresAt, timeZone)}:\n\n${link}\n\nЯкщо ви нічого про це не знаєте, не зважайте на цей лист.`,
    }),
    address_dead: ({ channel, address }) => ({
      title: `Не вдається надіслати на ${CHANNEL(channel)}`,
      body: `${address} більше не приймає повідомлень, тому ми туди не надсилаємо. Виправте це у своєму профілі.`,
    }),
    building_assigned: ({ building }) => ({
      title: `Ви управляєте будинком «${building}»`,
      body: "Додайте помешкання та видайте коди, щоб мешканці могли приєднатися.",
    }),
    deputy_named: ({ name, buildings, from, to, timeZone }) => ({
      title: `Ви заступаєте управителя: ${buildings}`,
      body: `Від ${at(from, timeZone)} до ${at(to, timeZone)} ви маєте права управителя й отримуєте його сповіщення. Вас призначено: ${name ?? "управління"}.`,
    }),
    deputy_ended: ({ name, buildings }) => ({
      title: `Заступництво завершено: ${buildings}`,
      body: `Заступник: ${name ?? "невідомо"}. Права управителя припинено, призначені заявки повернуто команді.`,
    }),
    claim_to_decide: ({ name, unit }) => ({
      title: "Заявка на проживання чекає на ваше рішення",
      body: `Заявник: ${name ?? "невідомо"}. Помешкання: ${unit ?? "у вашому будинку"}. Підтвердьте або відхиліть заявку.`,
    }),
    residency_offered: ({ unit, building }) => ({
      title: `${unit} у будинку ${building} чекає на вас`,
      body: "Управитель додав вас до списку. Підтвердьте помешкання в застосунку, код не потрібен.",
    }),
    residency_planned: ({ building, from }) => ({
      title: `Ви заселяєтеся в будинок ${building} ${on(from, "UTC")}`,
      body: "Від цього дня ви зможете повідомляти про несправності та бачити, що відбувається в будинку.",
    }),
    resident_verified: ({ building, unit }) => ({
      title: building
        ? `Вітаємо у будинку «${building}»`
        : "Ваше проживання підтверджено",
      body: `Ваше проживання підтверджено${unit ? `: ${unit}` : ""}. Тепер ви можете повідомляти про проблеми й бачити, що відбувається у вашому будинку.`,
    }),
    resident_unverified: ({ reason, unit, explanation, stays }) => ({
      title: unit ? `${unit}: ${REASON(reason)}` : REASON(reason),
      body: lines(
        explanation && `Причина: ${explanation}`,
        stays &&
          "Ви й далі мешкаєте в будинку: ваші повідомлення та бронювання залишаються.",
        "Якщо це помилка, зверніться до управителя будинку.",
      ),
    }),
    ticket_created: ({ number, title }) => ({
      title: `Заявку ${number} отримано: ${title}`,
      body: "Ми отримали ваше звернення й повідомлятимемо про кожен крок.",
    }),
    ticket_reported: ({ number, title, priority, name }) => ({
      title: `Нова заявка ${number}: ${title}`,
      body: `${name ? `Про проблему повідомляє ${name}.` : "Мешканець повідомив про проблему."} Пріоритет: ${mail.priority(priority)}.`,
    }),
    ticket_assigned: ({ number }) => ({
      title: `Вам призначено заявку ${number}`,
      body: "Відкрийте її, щоб побачити, що треба зробити.",
    }),
    ticket_unassigned: ({ number, reason }) => ({
      title: `Над заявкою ${number} більше ніхто не працює`,
      body: UNASSIGNED(reason),
    }),
    ticket_overdue: ({ number, clock, dueAt, timeZone }) => ({
      title: `Заявку ${number} прострочено`,
      body: `${CLOCK(clock)}: термін минув ${at(dueAt, timeZone)}.`,
    }),
    ticket_commented: ({ number, name }) => ({
      title: `Новий коментар до заявки ${number}`,
      body: `${name ? `Пише ${name}. ` : ""}Відкрийте заявку, щоб прочитати його й відповісти.`,
    }),
    ticket_status_changed: ({ number, to, reason, resolution }) => ({
      title: `Заявка ${number} ${STATUS(to)}`,
      body:
        lines(
          resolution && `Що зроблено: ${resolution}`,
          reason && `Причина: ${reason}`,
        ) || "Є новини щодо вашого звернення.",
    }),
    ticket_merged: ({ number, into }) => ({
      title: `Заявку ${number} розглядають разом із заявкою ${into}`,
      body: "Інші повідомили про те саме. Ми повідомлятимемо вас про кожен крок.",
    }),
    incident_resolved: ({ title, text }) => ({ title: `Усунено: ${title}`, body: text }),
    emergency: ({ building, title, text }) => ({
      title: `НАДЗВИЧАЙНА СИТУАЦІЯ: ${title}`,
      body: text,
      email: `${text}\n\nНадіслано всім ${building === null ? "у вашому будинку" : `у будинку «${building}»`}.`,
      sms: `НЕБЕЗПЕКА: ${title}. ${text}`,
    }),
    announcement: ({ building, title, text }) => ({
      title,
      body: text,
      email: `${text}\n\nОголошення управителя ${building === null ? "вашого будинку" : `будинку «${building}»`}.`,
    }),
    document_published: ({ building, title, text, isNew }) => ({
      title: isNew ? `Новий документ: ${title}` : `Нова редакція: ${title}`,
      body: text ?? among(building),
      email: [text, among(building)].filter((part) => part !== null).join("\n\n"),
    }),
    post_created: ({ title, text }) => ({ title: `Новий допис: ${title}`, body: text }),
    post_status_changed: ({ title, to }) => ({
      title: `Ваш допис ${SHOWN(to)}`,
      body: `Йдеться про ваш допис «${title}».`,
    }),
    comment_created: ({ name, title, text }) => ({
      title: `${someone(name)}: коментар до «${title}»`,
      body: text,
    }),
    comment_status_changed: ({ to }) => ({
      title: `Ваш коментар ${SHOWN(to)}`,
      body: "Якщо маєте запитання, зверніться до управителя будинку.",
    }),
    mention_created: ({ name, title }) => ({
      title: `${someone(name)}: вас згадано`,
      body: `У «${title}».`,
    }),
    message_sent: ({ name, text }) => ({
      title: `Повідомлення: ${name ?? "колишній мешканець"}`,
      body: text,
    }),
    message_status_changed: ({ to }) => ({
      title: `Ваше повідомлення ${SHOWN(to)}`,
      body: "Якщо маєте запитання, зверніться до управителя будинку.",
    }),
    silenced: ({ until, reason, timeZone }) => ({
      title: `Ви не можете писати у своєму будинку до ${at(until, timeZone)}`,
      body: `Причина: ${reason}\n\nВи й надалі можете все читати та повідомляти про проблеми. Якщо маєте запитання, зверніться до управителя.`,
    }),
    moderation_case_created: ({ contentType, source }) => ({
      title: `${CONTENT(contentType)} чекає на ваше рішення`,
      body: SOURCE(source),
    }),
    booking_created: ({ resource, status, ...time }) => ({
      title: `Ваше бронювання «${resource}» ${BOOKING(status)}`,
      body: when(time),
    }),
    booking_to_approve: ({ resource, ...time }) => ({
      title: `Бронювання «${resource}» очікує на ваше схвалення`,
      body: when(time),
    }),
    booking_series_created: ({ resource, status, count, lastAt, ...time }) => ({
      title: `Ваші бронювання «${resource}» (${count}): кожне ${BOOKING(status)}`,
      body: `Перше: ${when(time)}\nОстаннє: ${at(lastAt, time.timeZone)}`,
    }),
    booking_offered: ({ resource, until, ...time }) => ({
      title: `«${resource}» звільнилося: забронюйте зараз`,
      body: `${when(time)}\n\nЦей час утримується для вас до ${at(until, time.timeZone)}. Потім його запропонують наступному в списку очікування.`,
    }),
    booking_status_changed: ({ resource, status, reason, ...time }) => ({
      title: `Ваше бронювання «${resource}» ${BOOKING(status)}`,
      body: reason === null ? when(time) : `${when(time)}\n\nПричина: ${reason}`,
    }),
    booking_moved: ({ resource, ...time }) => ({
      title: `Ваше бронювання «${resource}» перенесено`,
      body: `Новий час: ${when(time)}`,
    }),
    invoice_issued: ({ number, total, status, dueAt, timeZone }) => {
      const credit = `Ваш рахунок зменшено на ${sum(total)}.`;
      const due =
        dueAt === null ? "" : `Сплатіть його, будь ласка, до ${on(dueAt, timeZone)}.`;
      const body =
        status === "credit_note"
          ? credit
          : status === "paid"
            ? "Він сплачений: більше нічого робити не треба."
            : due;
      const title =
        status === "credit_note"
          ? `Коригування рахунку ${number}`
          : `Рахунок ${number} на ${sum(total)}`;
      return { title, body };
    },
    invoice_overdue: ({ number, rest, fee, dueAt, timeZone }) => {
      const late = `${sum(rest)} треба було сплатити до ${on(dueAt, timeZone)}, але кошти ще не надійшли. Якщо ви сплатили останніми днями, нічого робити не треба.`;
      const body = fee
        ? `${late}\n\nЗа це нагадування нараховано ${sum(fee)}; ви отримаєте окремий рахунок.`
        : late;
      return {
        title: `Нагадування: рахунок ${number} не сплачено`,
        body,
      };
    },
    fees_charged: ({ plan, period, invoices, total, isIssued, open }) => ({
      title: isIssued
        ? `${plan} ${period}: нараховано`
        : `${plan} ${period}: чернетки чекають на вас`,
      body: lines(
        isIssued
          ? `Виставлено рахунків: ${invoices}, разом ${sum(total)}.`
          : `Чернеток, які слід переглянути й виставити: ${invoices}, разом ${sum(total)}.`,
        open > 0 && `Приміщень із днями, за які немає кому платити: ${open}.`,
      ),
    }),
    fees_outdated: ({ invoices }) => ({
      title: "Внески потрібно виправити",
      body: `Рахунків із днями, які після зміни власника чи орендаря не належать платникові: ${invoices}.\n\nВнесіть, будь ласка, наступника, якщо він є, і підтвердьте виправлення. Рахунки буде скасовано, а ці дні нараховано тим, хто має за них платити.`,
    }),
    fees_blocked: ({ plan, period, code }) => ({
      title: `${plan} ${period}: нарахувати не вдалося`,
      body: `${UNCHARGED(code)}\n\nСпробуємо знову щоранку.`,
    }),
    booking_cancelled: ({ resource, reason, refund, ...time }) => ({
      title: `Ваше бронювання «${resource}» скасовано`,
      body: lines(
        when(time),
        reason && `Причина: ${reason}`,
        refund && `Вам повернуть ${sum(refund)}.`,
      ),
    }),
    payment_succeeded: ({ paid }) => ({
      title: `Ми отримали ${sum(paid)}`,
      body: "Дякуємо за оплату.",
    }),
    payment_disputed: ({ disputed, status, isInquiry }) => ({
      title: `Мешканець оскаржує платіж на ${sum(disputed)}`,
      body: isInquiry ? INQUIRY(status) : DISPUTE(status),
    }),
    payment_returned: ({ returned, isBounce }) => ({
      title: `Ваш платіж на ${sum(returned)} відкликано`,
      body: `${whyReturned(isBounce)} Сума знову підлягає сплаті. Будь ласка, сплатіть її іншим способом.`,
    }),
    resident_payment_returned: ({ returned, isBounce }) => ({
      title: `Платіж мешканця на ${sum(returned)} відкликано`,
      body: `${whyReturned(isBounce)} Мешканець знову винен цю суму, і його повідомлено.`,
    }),
    payment_reinstated: ({ paid }) => ({
      title: `Ваш платіж на ${sum(paid)} знову зараховано`,
      body: "Банк змінив рішення й передав кошти будинку. Сплачувати ще раз не потрібно.",
    }),
    payment_failed: ({ asked, reason }) => ({
      title: `Оплата ${sum(asked)} не вдалася`,
      body: `${FAILED(reason)}\n\nКошти не списано.`,
    }),
    refund_issued: ({ refund }) => ({
      title: `Вам повертається ${sum(refund)}`,
      body: "Кошти повернуться тим самим способом, яким ви платили. Банкам потрібно на це кілька днів.",
    }),
  },
  mail,
  open: "Відкрийте тут:",
  unsubscribe: (url) => `Більше не отримувати таких листів:\n${url}`,
  digest: (count) => ({
    title: `Новини вашого будинку: ${count}`,
    intro: "Що відбулося останнім часом:",
  }),
  page: {
    topics: {
      account: "ваш обліковий запис",
      emergencies: "надзвичайні ситуації",
      residency: "ваше проживання",
      tickets: "заявки",
      bookings: "бронювання",
      marketplace: "послуги",
      payments: "платежі",
      announcements: "оголошення",
      messages: "повідомлення",
      mentions: "згадки про вас",
      comments: "коментарі",
      moderation: "модерація",
      posts: "дописи сусідів",
    },
    ask: (topic) => `Більше не отримувати листів на тему «${topic}»?`,
    button: "Відписатися",
    done: (topic) => `Ви більше не отримуватимете листів на тему «${topic}».`,
  },
};
