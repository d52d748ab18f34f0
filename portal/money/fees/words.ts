import { count, words } from "../../language/language.ts";

export const t = words({
  plans: ["Fee plans", "Hausgeldpläne", "Плани внесків"],
  noPlans: [
    "A plan says what each flat pays every month, quarter or year.",
    "Ein Plan legt fest, was jede Wohnung monatlich, vierteljährlich oder jährlich zahlt.",
    "План визначає, скільки кожна квартира сплачує щомісяця, щокварталу чи щороку.",
  ],
  newPlan: ["Add a plan", "Plan anlegen", "Додати план"],
  editPlan: ["Change the plan", "Plan ändern", "Змінити план"],
  editHelp: [
    "Issued invoices stay as they are. Drafts get the change when you draft them again.",
    "Ausgestellte Rechnungen bleiben, wie sie sind. Entwürfe übernehmen die Änderung, wenn Sie sie neu erstellen.",
    "Виставлені рахунки не зміняться. Чернетки врахують зміну, коли ви створите їх заново.",
  ],
  changeAmount: ["Change the amount", "Betrag ändern", "Змінити суму"],
  amountFrom: [
    "For all periods from",
    "Für alle Zeiträume ab",
    "Для всіх періодів, починаючи з",
  ],
  earlierRates: ["Before that", "Davor", "До того"],
  since: [(day: string) => `from ${day}`, (day) => `ab ${day}`, (day) => `з ${day}`],
  name: ["Name", "Bezeichnung", "Назва"],
  nameHelp: [
    "It is printed on the invoices.",
    "Sie steht auf den Rechnungen.",
    "Її буде вказано в рахунках.",
  ],
  amount: ["Amount", "Betrag", "Сума"],
  basis: ["The amount is", "Der Betrag gilt", "Сума діє"],
  interval: ["How often", "Wie oft", "Як часто"],
  whoPays: ["Who pays", "Wer zahlt", "Хто платить"],
  firstDay: ["First day", "Erster Tag", "Перший день"],
  lastDay: ["Last day", "Letzter Tag", "Останній день"],
  dueDay: ["Due on day", "Fällig am Monatstag", "Сплатити до числа"],
  tax: ["VAT included, in %", "Enthaltene USt. in %", "ПДВ у складі суми, %"],
  automatic: ["When a period begins", "Zu Beginn eines Zeitraums", "На початку періоду"],
  until: [(day: string) => `until ${day}`, (day) => `bis ${day}`, (day) => `до ${day}`],
  preview: ["Who owes what", "Wer zahlt wie viel", "Хто скільки платить"],
  period: ["Period", "Zeitraum", "Період"],
  unit: ["Flat", "Wohnung", "Квартира"],
  payer: ["Payer", "Zahler", "Платник"],
  invoices: [
    (n: number) => count(n, { one: "invoice", other: "invoices" }),
    (n) => count(n, { one: "Rechnung", other: "Rechnungen" }),
    (n) => count(n, { one: "рахунок", few: "рахунки", other: "рахунків" }),
  ],
  days: [
    (n: number) => count(n, { one: "day", other: "days" }),
    (n) => count(n, { one: "Tag", other: "Tage" }),
    (n) => count(n, { one: "день", few: "дні", other: "днів" }),
  ],
  missing: [
    (some: string, sum: string) => `To charge: ${some}, ${sum} in all.`,
    (some, sum) => `Zu berechnen: ${some}, zusammen ${sum}.`,
    (some, sum) => `До нарахування: ${some}, разом ${sum}.`,
  ],
  allCharged: [
    (sum: string) => `All of this has its invoice or draft: ${sum}.`,
    (sum) => `Für alles gibt es eine Rechnung oder einen Entwurf: ${sum}.`,
    (sum) => `На все вже є рахунок або чернетка: ${sum}.`,
  ],
  nobodyOwes: [
    "Nobody is charged for this period.",
    "Für diesen Zeitraum wird niemandem etwas berechnet.",
    "За цей період нікому нічого не нараховано.",
  ],
  withoutPayer: [
    (units: string) => `Not charged, because no payer is known: ${units}.`,
    (units) => `Nicht berechnet, weil kein Zahler bekannt ist: ${units}.`,
    (units) => `Не нараховано, бо платник невідомий: ${units}.`,
  ],
  toPeople: ["Add the people", "Personen ergänzen", "Додати людей"],
  draft: ["Draft the invoices", "Entwürfe erstellen", "Створити чернетки"],
  runs: ["Charged so far", "Bisher berechnet", "Нарахування"],
  imported: ["Imported charges", "Importierte Kosten", "Імпортовані нарахування"],
  toIssue: ["To issue", "Auszustellen", "До виставлення"],
  issuing: ["Being issued", "Wird ausgestellt", "Виставляються"],
  issued: ["Issued", "Ausgestellt", "Виставлено"],
  review: [
    (some: string) => `Drafted: ${some}. Nobody sees a draft until you issue it.`,
    (some) =>
      `Im Entwurf: ${some}. Niemand sieht einen Entwurf, bevor Sie ihn ausstellen.`,
    (some) => `У чернетках: ${some}. Ніхто не бачить чернетку, доки ви її не виставите.`,
  ],
  issueAll: ["Issue all", "Alle ausstellen", "Виставити всі"],
  issueHelp: [
    "The invoices get their numbers and go to the payers. After that, only a credit note can correct one.",
    "Die Rechnungen erhalten ihre Nummern und gehen an die Zahler. Danach lassen sie sich nur durch Rechnungskorrekturen ändern.",
    "Рахунки отримають номери й надійдуть платникам. Після цього виправити їх можна лише коригуванням.",
  ],
  progress: [
    (done: number, all: number) =>
      `${done} of ${all} are issued. You can leave this page.`,
    (done, all) => `${done} von ${all} sind ausgestellt. Sie können die Seite verlassen.`,
    (done, all) => `Виставлено ${done} із ${all}. Сторінку можна залишити.`,
  ],
  allIssued: [
    (some: string) =>
      `Issued: ${some}. Payers without a login or an e-mail address need a letter.`,
    (some) =>
      `Ausgestellt: ${some}. Zahler ohne Zugang und E-Mail-Adresse brauchen einen Brief.`,
    (some) =>
      `Виставлено: ${some}. Платникам без облікового запису та ел. пошти потрібен лист.`,
  ],
  redraft: ["Draft again", "Entwürfe neu erstellen", "Створити чернетки заново"],
  redraftHelp: [
    "All drafts of this period are made anew, with the amounts and payers that the plan's preview shows.",
    "Alle Entwürfe dieses Zeitraums werden neu erstellt, mit den Beträgen und Zahlern aus der Vorschau des Plans.",
    "Усі чернетки за цей період буде створено заново із сумами й платниками з попереднього перегляду плану.",
  ],
  discardAll: ["Discard all drafts", "Alle Entwürfe verwerfen", "Відхилити всі чернетки"],
  discardHelp: [
    "Issued invoices stay as they are. You can charge the rest again later.",
    "Ausgestellte Rechnungen bleiben bestehen. Den Rest können Sie später erneut berechnen.",
    "Виставлені рахунки не зміняться. Решту можна нарахувати пізніше.",
  ],
  creditAll: [
    "Cancel all invoices",
    "Alle Rechnungen stornieren",
    "Анулювати всі рахунки",
  ],
  creditHelp: [
    "Every payer gets a credit note with your reason, also for reminder fees. What they have paid becomes credit. Afterwards you can charge them again.",
    "Jeder Zahler erhält eine Rechnungskorrektur mit Ihrer Begründung, auch für Mahngebühren. Gezahltes wird Guthaben. Danach können Sie erneut berechnen.",
    "Кожен платник отримає коригування з вашою причиною, зокрема на плату за нагадування. Сплачене стане переплатою. Після цього можна нарахувати знову.",
  ],
  crediting: ["Being cancelled", "Wird storniert", "Анулюються"],
  cancelled: ["Taken back", "Zurückgenommen", "Скасовано"],
  allCancelled: [
    "All of this was taken back.",
    "Alles wurde zurückgenommen.",
    "Усі ці нарахування скасовано.",
  ],
  mispriced: [
    (some: string) => `Issued with another amount than shown here: ${some}`,
    (some) => `Mit anderem Betrag als hier gezeigt ausgestellt: ${some}`,
    (some) => `Виставлено на іншу суму, ніж показано тут: ${some}`,
  ],
  letters: ["Letters to print", "Briefe zum Drucken", "Листи для друку"],
  noLetters: [
    "There is nothing to print: everybody has a login or an e-mail address.",
    "Es gibt nichts zu drucken: Alle haben einen Zugang oder eine E-Mail-Adresse.",
    "Друкувати нічого: усі мають обліковий запис або ел. пошту.",
  ],
  corrections: [
    "To correct after a move",
    "Nach einem Umzug zu korrigieren",
    "Треба виправити після переїзду",
  ],
  correct: ["Correct these", "Diese korrigieren", "Виправити"],
  correctHelp: [
    "Each invoice gets a credit note, and its days are charged to those who owe them. Drafts are replaced by drafts.",
    "Jede Rechnung wird gutgeschrieben, und ihre Tage werden den richtigen Zahlern berechnet. Entwürfe werden durch Entwürfe ersetzt.",
    "На кожен рахунок буде виписано коригування, а його дні нараховано належним платникам. Чернетки буде замінено чернетками.",
  ],
  corrected: ["Corrected.", "Korrigiert.", "Виправлено."],
  charged: ["Charged", "Berechnet", "Нараховано"],
  instead: ["Instead", "Stattdessen", "Натомість"],
  moreFollow: [
    (n: number) => `After these, ${n} more follow.`,
    (n) => `Danach folgen weitere: ${n}.`,
    (n) => `Після цих залишиться ще ${n}.`,
  ],
  importCharges: ["Import charges", "Kosten importieren", "Імпортувати нарахування"],
  importHelp: [
    "Excel or CSV, with a row for each charge: flat, text, amount and due day. You see a preview first.",
    "Excel oder CSV, mit einer Zeile je Posten: Wohnung, Text, Betrag und Fälligkeit. Sie sehen zuerst eine Vorschau.",
    "Excel або CSV, по рядку на нарахування: квартира, опис, сума й термін оплати. Спершу ви побачите попередній перегляд.",
  ],
  nothingNew: [
    "The file has no new charges.",
    "Die Datei enthält keine neuen Posten.",
    "У файлі немає нових нарахувань.",
  ],
  unchanged: [
    (n: number) => `Rows that were imported before: ${n}.`,
    (n) => `Bereits früher importierte Zeilen: ${n}.`,
    (n) => `Рядків, імпортованих раніше: ${n}.`,
  ],
});

export const bases = words({
  unit: ["for each flat", "je Wohnung", "за квартиру"],
  share: [
    "for the building, divided by shares",
    "für das Haus, nach Anteilen verteilt",
    "на будинок, за частками",
  ],
  area: ["for each square metre", "je Quadratmeter", "за квадратний метр"],
});

export const intervals = words({
  month: ["monthly", "monatlich", "щомісяця"],
  quarter: ["quarterly", "vierteljährlich", "щокварталу"],
  year: ["yearly", "jährlich", "щороку"],
});

export const payers = words({
  owner: ["Owners", "Eigentümer", "Власники"],
  tenant: ["Tenants", "Mieter", "Орендарі"],
});

export const automatic = words({
  none: [
    "Nothing happens by itself",
    "Nichts geschieht von selbst",
    "Нічого не відбувається автоматично",
  ],
  draft: ["Invoices are drafted", "Entwürfe werden erstellt", "Створюються чернетки"],
  issue: [
    "Invoices are issued",
    "Rechnungen werden ausgestellt",
    "Виставляються рахунки",
  ],
});

export const columns = words({
  unit: ["Flat", "Wohnung", "Квартира"],
  text: ["Text", "Text", "Опис"],
  amount: ["Amount", "Betrag", "Сума"],
  due: ["Due day", "Fälligkeit", "Термін оплати"],
});

export const explain = words({
  PLAN_WITHOUT_UNITS: [
    "The building has no flats yet.",
    "Das Haus hat noch keine Wohnungen.",
    "У будинку ще немає квартир.",
  ],
  RUN_OUTDATED: [
    "The plan or the payers have changed since the drafts were made. Draft them again, or discard them.",
    "Der Plan oder die Zahler haben sich seit den Entwürfen geändert. Erstellen Sie sie neu, oder verwerfen Sie sie.",
    "Після створення чернеток змінився план або платники. Створіть їх заново або відхиліть.",
  ],
  RUN_BUSY: [
    "The invoices of this period are still being processed. Please try again in a moment.",
    "Die Rechnungen dieses Zeitraums werden noch bearbeitet. Bitte versuchen Sie es gleich noch einmal.",
    "Рахунки за цей період ще обробляються. Спробуйте трохи згодом.",
  ],
  RUN_ISSUED: [
    "All drafts have been issued meanwhile.",
    "Inzwischen wurden alle Entwürfe ausgestellt.",
    "Усі чернетки вже виставлено.",
  ],
  PLAN_NOT_DUE: [
    "The plan does not apply to this period.",
    "Der Plan gilt nicht für diesen Zeitraum.",
    "План не діє в цьому періоді.",
  ],
  SHARE_MISSING: [
    "A flat has no share. Give every flat its share in the list of residents.",
    "Eine Wohnung hat keinen Anteil. Tragen Sie in der Bewohnerliste für jede Wohnung den Anteil ein.",
    "Для однієї з квартир не вказано частку. Вкажіть частки всіх квартир у списку мешканців.",
  ],
  SHARES_NOT_WHOLE: [
    "The shares of all flats must add up to 100 %.",
    "Die Anteile aller Wohnungen müssen zusammen 100 % ergeben.",
    "Частки всіх квартир мають разом становити 100 %.",
  ],
  AREA_MISSING: [
    "A flat has no area. Areas are set through the API; please ask your administrator.",
    "Eine Wohnung hat keine Fläche. Flächen werden über die API gesetzt; bitte fragen Sie Ihren Administrator.",
    "Для однієї з квартир не вказано площу. Площі задають через API; зверніться до адміністратора.",
  ],
});
