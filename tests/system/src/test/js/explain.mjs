// Looks at the clients, and at a stuck group: node explain.mjs ADDRESS CHROMIUM GROUP TOPIC CLIENT_ID
import assert from 'node:assert/strict'
import { chromium } from 'playwright-core'

const [address, executablePath, group, topic, clientId] = process.argv.slice(2)
const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-sync']
})
const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
page.setDefaultTimeout(90_000)
const errors = []
page.on('pageerror', error => errors.push(`${error}`))
const shoot = (name) => process.env.SCREENSHOTS && page.screenshot({ path: `${process.env.SCREENSHOTS}/${name}.png` })
const rows = page.locator('#clients .tr:not(.th)')

await page.goto(`${address}/clients`)
await rows.filter({ hasText: clientId }).filter({ hasText: 'acks=1' }).waitFor()
await rows.filter({ hasText: 'Produce v2 is too old' }).waitFor()
assert.equal(await page.locator('#clients img').count(), 0)
await shoot('clients')
await page.getByPlaceholder('Filter').fill('nobody')
await page.getByText('Nothing matches').waitFor()
await page.getByPlaceholder('Filter').fill('not idempotent')
await rows.filter({ hasText: clientId }).getByRole('link', { name: topic }).click()
await page.locator('#tabs [aria-current]', { hasText: 'Clients' }).waitFor()
await rows.filter({ hasText: 'reads' }).filter({ hasText: `seen in ${group}` }).waitFor()
await page.setViewportSize({ width: 390, height: 800 })
assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'too wide for a phone')
await shoot('topic-clients')

await page.setViewportSize({ width: 1440, height: 1100 })
await page.goto(`${address}/groups?group=${group}`)
await page.locator('[data-cause=rereads]', { hasText: clientId }).waitFor()
await page.locator('#events', { hasText: 'joined' }).waitFor()
assert.equal(await page.locator('#detail img').count(), 0)
await shoot('explanation')
await page.getByRole('link', { name: 'Show the record' }).click()
await page.getByText('poison').first().waitFor()

assert.deepEqual(errors, [])
await browser.close()
