// Visits the sites of SiteBehindNginxTest and reads the dashboard:
// node analytics.mjs PORT CHROMIUM FAULTS_PORT PASSWORD
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { chromium } from 'playwright-core'

const [port, executablePath, faultsPort, password] = process.argv.slice(2)
const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--no-first-run', '--disable-background-networking', '--no-proxy-server',
    '--host-resolver-rules=MAP *.example 127.0.0.1']
})
const errors = []
const at = (host, path = '/') => `http://${host}.example:${port}${path}`
const fault = async name => assert.equal(await (await fetch(`http://127.0.0.1:${faultsPort}/${name}`)).text(), '')

async function tab (options) {
  const context = await browser.newContext(options)
  context.setDefaultTimeout(90_000)
  const page = await context.newPage()
  page.on('pageerror', error => errors.push(String(error)))
  return page
}
const visitor = (userAgent, country) => tab({ userAgent, extraHTTPHeaders: country ? { 'X-Country': country } : {} })

/** Does something that the script reports, and waits until the report has been accepted. */
async function reported (page, action) {
  const [response] = await Promise.all([page.waitForResponse('**/stats/event'), action()])
  assert.equal(response.status(), 202)
  assert.equal(response.request().headers().referer, at('shop'))
}

async function eventually (read, expected) {
  const deadline = Date.now() + 90_000
  while (!isDeepStrictEqual(await read(), expected) && Date.now() < deadline) {
    await new Promise(resolve => setTimeout(resolve, 100))
  }
  assert.deepEqual(await read(), expected)
}

const dashboard = await tab({ httpCredentials: { username: 'anybody', password } })
const figures = async () => (await dashboard.locator('.metric b').allTextContents()).slice(0, 5)
const rows = card => dashboard.getByRole('region', { name: card }).locator('button.line-item')
  .evaluateAll(all => all.map(row => [...row.children].map(cell => cell.textContent).join(' ').trim()))
async function list (card, name) {
  await dashboard.getByRole('region', { name: card }).getByRole('button', { name, exact: true }).click()
  return rows(card)
}
await dashboard.goto(at('stats', '/dashboard/'))
await dashboard.getByText('No page view has arrived yet').waitFor()
assert.deepEqual(await figures(), ['–', '–', '–', '–', '–'])

// The owner's reports go nowhere. They name the page and a paid click without its id, and end on request.
const owner = await visitor('Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0')
await owner.addInitScript(() => {
  globalThis.reports = []
  globalThis.fetch = async (_, { body }) => globalThis.reports.push(`${new URL(body.get('u')).search} ${body.get('c')}`)
  globalThis.moldau = Object.assign(() => {}, { queue: [['Refund', -4990]] })
  globalThis.confirm = () => true
})
async function reportsOf (path) {
  await owner.goto(at('shop', path))
  return owner.evaluate(() => globalThis.reports)
}
assert.deepEqual(await reportsOf('/?p=7&gclid=A1&code=B2'), ['?p=7&gclid= null', '?p=7&gclid= -4990'])
assert.deepEqual([await reportsOf('/?moldau=ignore'), await reportsOf('/')], [[], []])
assert.equal((await reportsOf('/?moldau=count')).length, 2)
await owner.close()

// Ann comes from the forum and follows a link within the shop. A crawler runs the script too.
const ann = await visitor('Mozilla/5.0 (Windows NT 10.0; rv:140.0) Gecko/20100101 Firefox/140.0', 'DE')
await ann.goto(at('forum'))
const annBegan = Date.now()
await reported(ann, () => ann.getByText('Shop').click())
const annArrived = Date.now()
await reported(ann, () => ann.getByText('Pricing').click())
const crawler = await visitor('Mozilla/5.0 (compatible; Googlebot/2.1; +http://www.google.com/bot.html)')
await reported(crawler, () => crawler.goto(at('shop')))
await crawler.goto(at('blog'))

// While the node is dead, Bob comes by a campaign link and moves within a single-page application.
await fault('kill-node')
const bob = await visitor('Mozilla/5.0 (iPhone; CPU iPhone OS 18_0 like Mac OS X) Mobile/15E148 Safari/604.1', 'CZ')
const bobBegan = Date.now()
await reported(bob, () => bob.goto(at('shop', '/?utm_source=letter&utm_medium=email&utm_campaign=spring&email=bob')))
await reported(bob, () => bob.evaluate(() => {
  history.replaceState(null, '', '/?tab=2')
  history.pushState(null, '', '/café/<b>')
}))
await reported(bob, () => bob.goBack())
const bobEnded = Date.now()
await bob.goto(at('forum'))
await bob.getByText('Blog').click()
await bob.getByText('Next').click()
await bob.waitForURL('**/second')
await fault('start-node')
await eventually(async () => (await figures())[2], '5')

// After the restart, Ann is still the same visitor in the same visit. Eve looks at one page.
await fault('restart-service')
const annLeaves = Date.now()
await reported(ann, () => ann.evaluate(() => window.moldau('Signup', 4990)))
const annEnded = Date.now()
const eve = await visitor('Mozilla/5.0 (Linux; Android 15) AppleWebKit/537.36 Chrome/140.0 Safari/537.36')
await reported(eve, () => eve.goto(at('shop', '/pricing')))
await eve.goto(at('blog', '/missing'))
await eve.goto(at('blog', '/second'))
for (const each of [ann, bob, eve]) assert.deepEqual(await each.context().storageState(), { cookies: [], origins: [] })

// Partitions are counted independently, so the page views may be complete while the custom event is still missing.
await dashboard.getByText('10 events counted, 2 by bots left out, 0 unreadable records').waitFor()
await dashboard.getByLabel('Period').selectOption('today')
await eventually(figures, ['3', '3', '6', '2.00', '33.3%'])
await eventually(() => dashboard.locator('#present b').textContent(), '3')
const [, minutes = 0, seconds] = /^(?:(\d+)m )?(\d+)s$/.exec(await dashboard.locator('.metric b').last().textContent())
const duration = minutes * 60 + Number(seconds)
assert.ok(duration >= Math.floor((annLeaves - annArrived) / 3000), `${duration} s`)
assert.ok(duration <= Math.ceil((annEnded - annBegan + bobEnded - bobBegan) / 3000), `${duration} s`)
const thirds = (...names) => names.map(name => `${name} 1 33.3%`)
assert.deepEqual(await rows('Sources'), thirds('Direct', 'forum.example', 'letter'))
assert.deepEqual(await list('Sources', 'Channels'), thirds('Direct', 'Email', 'Referral'))
assert.deepEqual(await list('Sources', 'Campaigns'), thirds('spring'))
assert.deepEqual(await list('Sources', 'Mediums'), thirds('email'))
assert.deepEqual(await list('Pages', 'Entry pages'), ['/ 2 66.7%', '/pricing 1 33.3%'])
assert.deepEqual(await list('Pages', 'Exit pages'), ['/pricing 2 66.7%', '/ 1 33.3%'])
assert.deepEqual(await list('Pages', 'Pages'), ['/ 2 3', '/pricing 2 2', '/café/<b> 1 1'])
assert.deepEqual(await rows('Countries'), thirds('Unknown', 'Czechia', 'Germany'))
assert.deepEqual(await rows('Devices'), thirds('Computer', 'Phone', 'Tablet'))
assert.deepEqual(await list('Devices', 'Browsers'), thirds('Chrome', 'Firefox', 'Safari'))
assert.deepEqual(await list('Devices', 'Systems'), thirds('Android', 'Windows', 'iOS'))
assert.deepEqual(await rows('Custom events'), ['Signup 1 1 33.3% 49.90'])
assert.deepEqual(await dashboard.locator('#funnel b').allTextContents(), ['2', '1', '1'])

await dashboard.getByRole('button', { name: 'Edit steps' }).click()
await dashboard.getByLabel('Steps of the funnel').fill('/pricing, Signup')
await dashboard.keyboard.press('Enter')
await eventually(() => dashboard.locator('#funnel b').allTextContents(), ['2', '1'])

await dashboard.getByRole('region', { name: 'Countries' }).getByText('Details').click()
await dashboard.getByLabel('Search').fill('germ')
await eventually(() => dashboard.locator('tbody td:first-child').allTextContents(), ['Germany'])
await dashboard.getByLabel('Close').click()

await dashboard.getByRole('button', { name: /^Czechia/ }).click()
await eventually(figures, ['1', '1', '3', '3.00', '0%'])
await dashboard.getByRole('region', { name: 'Pages' }).getByText('Details').click()
await dashboard.getByLabel('Search').fill('CAFÉ')
await eventually(() => dashboard.locator('tbody td:first-child').allTextContents(), ['/café/<b>'])
const [download] = await Promise.all([dashboard.waitForEvent('download'), dashboard.getByText('Export CSV').click()])
const csv = readFileSync(await download.path(), 'utf8')
assert.match(csv, /^\ufeffPage,Visitors,.*\r\n"\/café\/<b>",1,1,1,0,[\d.]+\r\n$/)
await dashboard.getByLabel('Close').click()

await dashboard.getByLabel('Site', { exact: true }).selectOption('blog.example')
await eventually(figures, ['2', '2', '3', '1.50', '50%'])
assert.deepEqual(await rows('Pages'), ['/second 2 2', '/ 1 1'])
assert.deepEqual(await list('Sources', 'Sources'), ['Direct 1 50.0%', 'forum.example 1 50.0%'])

await dashboard.getByLabel('Period').selectOption('7d')
await dashboard.getByText('Visitors per day').waitFor()
await dashboard.locator('#chart').press('End')
assert.deepEqual(await dashboard.locator('.tip b').allTextContents(), ['2', '–'])
await dashboard.keyboard.press('Enter')
await dashboard.getByText('Visitors per hour').waitFor()
assert.deepEqual(await figures(), ['2', '2', '3', '1.50', '50%'])

await dashboard.goto(new URL('?period=2001-01-01..2001-01-02&funnel=/,/pricing', dashboard.url()).href)
await eventually(() => dashboard.locator('#funnel b').allTextContents(), ['–', '–'])
await dashboard.getByRole('region', { name: 'Pages' }).getByText('No data for this period.').waitFor()

assert.deepEqual(errors, [])
await browser.close()
