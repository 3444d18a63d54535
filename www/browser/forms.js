// Lets forms work in a sandboxed frame, which never fires `submit`. Enter in a field also clicks the form's button.

addEventListener("click", (event) => {
  const button = event.target.closest?.("button");
  if (button?.type !== "submit" || !button.form || event.defaultPrevented) return;
  event.preventDefault();
  const isValid = button.form.noValidate || button.form.reportValidity();
  if (isValid) button.form.dispatchEvent(new SubmitEvent("submit", { bubbles: true, cancelable: true }));
});
