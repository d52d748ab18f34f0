import { words } from "../../language/language.ts";

export const t = words({
  offerServices: ["Offer services", "Leistungen anbieten", "Пропонувати послуги"],
  firstStep: [
    "Describe your business, and choose the buildings in which you want to work.",
    "Beschreiben Sie Ihren Betrieb, und wählen Sie die Häuser, in denen Sie arbeiten möchten.",
    "Опишіть свою справу та виберіть будинки, у яких хочете працювати.",
  ],
  secondStep: [
    "Their management checks your profile and your documents.",
    "Deren Verwaltung prüft Ihr Profil und Ihre Nachweise.",
    "Їхнє управління перевірить ваш профіль і документи.",
  ],
  thirdStep: [
    "Residents find your services, ask for offers, and pay when they book.",
    "Die Bewohner finden Ihre Leistungen, fragen Angebote an und bezahlen bei der Buchung.",
    "Мешканці знаходитимуть ваші послуги, запитуватимуть пропозиції та платитимуть під час замовлення.",
  ],
  create: ["Create a profile", "Profil anlegen", "Створити профіль"],
  edit: ["Edit the profile", "Profil bearbeiten", "Редагувати профіль"],
  name: ["Name of the business", "Name des Betriebs", "Назва"],
  trades: ["Trades", "Gewerke", "Види робіт"],
  noTrade: [
    "Please choose at least one trade.",
    "Bitte wählen Sie mindestens ein Gewerk.",
    "Виберіть принаймні один вид робіт.",
  ],
  whereToWork: [
    "Where do you want to work?",
    "Wo möchten Sie arbeiten?",
    "Де ви хочете працювати?",
  ],
  nameOrAddress: ["Building or address", "Haus oder Adresse", "Будинок або адреса"],
  search: ["Search", "Suchen", "Шукати"],
  tooShort: [
    "Please type at least three letters.",
    "Bitte geben Sie mindestens drei Zeichen ein.",
    "Введіть принаймні три символи.",
  ],
  notFound: [
    "No building was found. Please try its street.",
    "Kein Haus gefunden. Versuchen Sie es mit der Straße.",
    "Будинок не знайдено. Спробуйте назву вулиці.",
  ],
  unlisted: [
    "A building that is not listed",
    "Ein nicht gelistetes Haus",
    "Будинок, якого немає в пошуку",
  ],
  noBuilding: [
    "Please choose at least one building.",
    "Bitte wählen Sie mindestens ein Haus.",
    "Виберіть принаймні один будинок.",
  ],
  contact: ["Contact", "Kontakt", "Контакти"],
  contactHelp: [
    "Customers see this once they have booked.",
    "Ihre Kunden sehen das nach der Buchung.",
    "Замовники побачать це після замовлення.",
  ],
  phone: ["Phone", "Telefon", "Телефон"],
  phoneHelp: [
    "The phone number begins with the country code, such as +49 30 901820.",
    "Die Telefonnummer beginnt mit der Landesvorwahl, etwa +49 30 901820.",
    "Номер починається з коду країни, наприклад +380 44 123 4567.",
  ],
  email: ["E-mail", "E-Mail", "Електронна пошта"],
  forInvoices: ["For your invoices", "Für Ihre Rechnungen", "Для ваших рахунків"],
  address: ["Business address", "Geschäftsanschrift", "Юридична адреса"],
  country: ["Country", "Land", "Країна"],
  countryHelp: [
    "Two letters, such as DE or GB.",
    "Zwei Buchstaben, etwa DE oder AT.",
    "Дві латинські літери, наприклад UA або DE.",
  ],
  taxId: ["Tax number", "Steuernummer", "Податковий номер"],
  submit: ["Submit for verification", "Zur Prüfung einreichen", "Подати на перевірку"],
  services: ["Services", "Leistungen", "Послуги"],
  noServices: [
    "No service is offered at the moment.",
    "Zurzeit wird keine Leistung angeboten.",
    "Зараз послуг немає.",
  ],
  noOwnServices: [
    "Add a service, so that residents can find you.",
    "Fügen Sie eine Leistung hinzu, damit die Bewohner Sie finden.",
    "Додайте послугу, щоб мешканці могли вас знайти.",
  ],
  hiddenReviews: [
    "Reviews that wait for approval",
    "Bewertungen, die auf Freigabe warten",
    "Відгуки, що очікують схвалення",
  ],
  buildings: ["Buildings", "Häuser", "Будинки"],
  verify: ["Verify and admit", "Bestätigen und zulassen", "Підтвердити й допустити"],
  reject: ["Reject", "Ablehnen", "Відхилити"],
  suspend: ["Suspend", "Sperren", "Призупинити"],
  lift: ["Lift the suspension", "Sperre aufheben", "Відновити роботу"],
  admit: ["Admit", "Zulassen", "Допустити"],
  dismiss: ["End the admission", "Zulassung beenden", "Скасувати допуск"],
  noNewWork: [
    "The provider gets no new work here. Agreed jobs continue.",
    "Der Dienstleister erhält hier keine neuen Aufträge. Vereinbarte laufen weiter.",
    "Виконавець не отримуватиме тут нових замовлень. Погоджені тривають.",
  ],
  reasonHelp: [
    "The provider sees it. The decision holds in all of your buildings.",
    "Der Dienstleister sieht den Grund. Die Entscheidung gilt in allen Ihren Häusern.",
    "Виконавець побачить причину. Рішення діє в усіх ваших будинках.",
  ],
  documents: ["Documents", "Nachweise", "Документи"],
  addDocument: ["Add a document", "Nachweis hinzufügen", "Додати документ"],
  noDocuments: [
    "There are no documents.",
    "Es gibt keine Nachweise.",
    "Документів немає.",
  ],
  noOwnDocuments: [
    "Add your trade licence and insurance. Only the management sees them.",
    "Fügen Sie Gewerbeschein und Versicherung hinzu. Nur die Verwaltung sieht sie.",
    "Додайте дозвіл на діяльність і страховку. Їх бачить лише управління.",
  ],
  kind: ["Kind", "Art", "Вид"],
  file: ["File", "Datei", "Файл"],
  fileHelp: [
    "A PDF or a picture of up to 10 MB.",
    "Ein PDF oder Bild bis 10 MB.",
    "PDF або зображення до 10 МБ.",
  ],
  validUntil: ["Valid until", "Gültig bis", "Чинний до"],
  expiryHelp: [
    "You are reminded 30 days before. Without a newer one, you get no new work afterwards.",
    "Wir erinnern Sie 30 Tage vorher. Ohne einen neueren Nachweis erhalten Sie danach keine Aufträge.",
    "Ми нагадаємо за 30 днів. Без новішого документа нових замовлень не буде.",
  ],
  download: ["Download", "Herunterladen", "Завантажити"],
  providers: ["Providers", "Dienstleister", "Виконавці"],
  allJobs: ["Jobs in the building", "Aufträge im Haus", "Замовлення в будинку"],
  disputes: ["Disputes", "Streitfälle", "Спори"],
  hiddenServices: [
    "Services that wait for approval",
    "Leistungen, die auf Freigabe warten",
    "Послуги, що очікують схвалення",
  ],
  inBuilding: ["In this building", "In diesem Haus", "У цьому будинку"],
  noProviders: [
    "Nobody has applied yet. Providers register here and choose “Offer services”.",
    "Noch hat sich niemand beworben. Dienstleister registrieren sich hier und wählen „Leistungen anbieten“.",
    "Заявок ще немає. Виконавці реєструються тут і вибирають «Пропонувати послуги».",
  ],
});

export const nextSteps = words({
  draft: [
    "Add your documents below, then submit your profile to the management.",
    "Fügen Sie unten Ihre Nachweise hinzu, und reichen Sie dann Ihr Profil bei der Verwaltung ein.",
    "Додайте нижче документи, а потім подайте профіль управлінню.",
  ],
  pending_review: [
    "The management checks your profile. You will be notified.",
    "Die Verwaltung prüft Ihr Profil. Sie werden benachrichtigt.",
    "Управління перевіряє ваш профіль. Ми вас повідомимо.",
  ],
  rejected: [
    "Your profile was rejected; the reason is below. You can mend it and submit it again.",
    "Ihr Profil wurde abgelehnt; den Grund finden Sie unten. Sie können es ändern und erneut einreichen.",
    "Ваш профіль відхилено; причину вказано нижче. Його можна виправити й подати знову.",
  ],
  suspended: [
    "You get no new work until the management lifts the suspension. Agreed jobs continue.",
    "Sie erhalten keine neuen Aufträge, bis die Verwaltung die Sperre aufhebt. Vereinbarte laufen weiter.",
    "Нових замовлень не буде, доки управління не відновить вашу роботу. Погоджені тривають.",
  ],
});

/** A provider's status, and their standing in one building. */
export const statuses = words({
  draft: ["Not submitted", "Nicht eingereicht", "Не подано"],
  pending_review: ["Waits for verification", "Wartet auf Prüfung", "Очікує перевірки"],
  rejected: ["Rejected", "Abgelehnt", "Відхилено"],
  verified: ["Verified", "Geprüft", "Перевірено"],
  suspended: ["Suspended", "Gesperrt", "Призупинено"],
  closed: ["Closed", "Geschlossen", "Закрито"],
  applied: ["Not admitted", "Nicht zugelassen", "Не допущено"],
  admitted: ["Admitted", "Zugelassen", "Допущено"],
});

export const kinds = words({
  trade_licence: ["Trade licence", "Gewerbeschein", "Дозвіл на діяльність"],
  insurance: ["Insurance", "Versicherung", "Страховка"],
  other: ["Other", "Sonstiges", "Інше"],
});
