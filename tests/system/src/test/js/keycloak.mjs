// Follows the guide to single sign-on in a browser: node keycloak.mjs ADDRESS CHROMIUM KEYCLOAK DEVICE_PAGE
import assert from 'node:assert/strict'
import { chromium } from 'playwright-core'

const [address, executablePath, keycloak, devicePage] = process.argv.slice(2)
const TOKEN_MS = 60_000
const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-sync']
})
const context = await browser.newContext()
context.setDefaultTimeout(2 * TOKEN_MS)
const page = await context.newPage()
const button = page.getByRole('button', { name: 'Log in with single sign-on' })

async function enterPassword () {
  await page.locator('#username').fill('alice')
  await page.locator('#password').fill('alice-secret')
  await page.keyboard.press('Enter')
}

async function confirmDevice () {
  await page.goto(devicePage)
  await enterPassword()
  await page.getByRole('button', { name: 'Yes' }).click()
  await page.getByText('Device Login Successful').waitFor()
}

async function disableAlice () {
  const body = new URLSearchParams(
    { grant_type: 'password', client_id: 'admin-cli', username: 'admin', password: 'admin-secret' })
  const admin = await (await fetch(`${keycloak}/realms/master/protocol/openid-connect/token`, { method: 'POST', body })).json()
  const headers = { Authorization: `Bearer ${admin.access_token}`, 'Content-Type': 'application/json' }
  const users = `${keycloak}/admin/realms/shop/users`
  const [alice] = await (await fetch(`${users}?username=alice`, { headers })).json()
  const changed = await fetch(`${users}/${alice.id}`, { method: 'PUT', headers, body: JSON.stringify({ ...alice, enabled: false }) })
  assert.equal(changed.status, 204)
}

async function useConsole () {
  await page.goto(`${address}/topics`)
  await button.click()
  await enterPassword()
  await page.getByText('Logged in as alice').waitFor()
  await page.getByText('invoices').first().waitFor()
  assert.equal(await page.getByText('parcels').count(), 0)

  // After logging out, Keycloak asks for the password again.
  await page.getByRole('button', { name: 'Log out' }).click()
  await button.waitFor()
  // A console that remembers the logout would demand the password itself.
  await page.evaluate(() => localStorage.clear())
  await button.click()
  await enterPassword()
  await page.getByText('Logged in as alice').waitFor()

  await page.goto(`${address}/messages?topic=invoices`)
  await page.waitForResponse(response => response.url().endsWith('/api/login/renew') && response.ok())
  // This stream is read by a program with a copy of the cookies, which no page closes.
  const cookies = (await context.cookies(address)).map(each => `${each.name}=${each.value}`).join('; ')
  const stream = await fetch(`${address}/api/topics/invoices/news?from=0:0`, { headers: { Cookie: cookies } })
  assert.equal(stream.status, 200)
  await disableAlice()
  const disabledAt = Date.now()
  const since = () => Date.now() - disabledAt
  const [pageMs, streamMs] = await Promise.all([button.waitFor().then(since), stream.text().then(since, since)])
  console.log(`after she was disabled, her page ended in ${pageMs} ms and her stream in ${streamMs} ms`)
  // A stream notices that its token has expired with its next beat.
  assert.ok(Math.max(pageMs, streamMs) < TOKEN_MS + 5000)
}

await (devicePage ? confirmDevice() : useConsole())
await browser.close()
