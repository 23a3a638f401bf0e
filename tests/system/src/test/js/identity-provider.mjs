// An OpenID Connect provider, and a load balancer that takes the consoles in turn:
//   node identity-provider.mjs PORT CLIENT_SECRET BALANCER_PORT CONSOLE_PORT...
// Anybody logs in without a password, and is in the group `billing`. Refresh tokens are good for one use. The access
// tokens of a user whose name begins with `brief` last only seconds, and `in-groups-N` is in N more groups.
// Tests steer the provider below /test.
import { createHash, createPublicKey, createSign, generateKeyPairSync } from 'node:crypto'
import { createServer, request } from 'node:http'
import { text } from 'node:stream/consumers'
import Provider from 'oidc-provider'

const [port, secret, balancerPort, ...consolePorts] = process.argv.slice(2)
const issuer = `http://127.0.0.1:${port}`
const loginPage = `http://localhost:${balancerPort}/login`
const BRIEF_SECONDS = 15
const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
const next = generateKeyPairSync('rsa', { modulusLength: 2048 })
const disabled = new Set()
let isDown = false
let hasNextKey = false

const provider = new Provider(issuer, {
  jwks: { keys: [{ ...privateKey.export({ format: 'jwk' }), kid: 'first' }] },
  cookies: { keys: [secret] },
  clients: [{
    client_id: 'moldau-console',
    client_secret: secret,
    grant_types: ['authorization_code', 'refresh_token'],
    redirect_uris: [loginPage],
    post_logout_redirect_uris: [loginPage]
  }, {
    client_id: 'moldau-cli',
    token_endpoint_auth_method: 'none',
    grant_types: ['urn:ietf:params:oauth:grant-type:device_code', 'refresh_token'],
    response_types: []
  }],
  pkce: { required: () => true },
  issueRefreshToken: () => true,
  rotateRefreshToken: true,
  findAccount: (_, id) => disabled.has(id) ? undefined : { accountId: id, claims: () => ({ sub: id }) },
  extraTokenClaims (_, { accountId }) {
    const length = Number(/^in-groups-(\d+)$/.exec(accountId)?.[1] ?? 0)
    return { groups: ['billing', ...Array.from({ length }, (_, index) => groupName(index))] }
  },
  ttl: { AccessToken: (_, token) => token.accountId.startsWith('brief') ? BRIEF_SECONDS : 600 },
  features: {
    devInteractions: { enabled: false },
    deviceFlow: { enabled: true },
    revocation: { enabled: true },
    // The default page loads fonts from the internet.
    rpInitiatedLogout: {
      logoutSource (context, form) {
        context.body = `${form}<button form="op.logoutForm" name="logout" value="yes">Leave</button>`
      }
    },
    resourceIndicators: {
      defaultResource: () => 'urn:moldau',
      useGrantedResource: () => true,
      getResourceServerInfo: () => ({ scope: 'openid', audience: 'moldau', accessTokenFormat: 'jwt' })
    }
  }
})

/** A name that is about as hard to compress as the ids by which some providers list groups. */
const groupName = index => createHash('sha256').update(`${index}`).digest('hex').slice(0, 20)
const published = (key, kid) => ({ ...createPublicKey(key).export({ format: 'jwk' }), kid })

async function grant (accountId, clientId) {
  const granted = new provider.Grant({ accountId, clientId })
  granted.addOIDCScope('openid')
  granted.addResourceScope('urn:moldau', 'openid')
  return granted.save()
}

async function interact (req, res) {
  const { params } = await provider.interactionDetails(req, res)
  if (req.method === 'GET') {
    res.setHeader('Content-Type', 'text/html')
    return res.end('<form method="post"><input name="user" id="username"><button>Enter</button></form>')
  }
  const accountId = new URLSearchParams(await text(req)).get('user')
  await provider.interactionFinished(req, res,
    { login: { accountId }, consent: { grantId: await grant(accountId, params.client_id) } })
}

const steering = {
  disable: ({ user }) => disabled.add(user),
  down: ({ is }) => (isDown = is === 'true'),
  rotate: () => (hasNextKey = true),
  token ({ user, group, seconds, aud = 'moldau', kid = 'first' }) {
    const claims = { iss: issuer, aud, sub: user, groups: [group], exp: Math.ceil(Date.now() / 1000) + Number(seconds) }
    const signed = [{ alg: 'RS256', kid }, claims]
      .map(part => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.')
    const key = kid === 'next' ? next.privateKey : privateKey
    return `${signed}.${createSign('RSA-SHA256').update(signed).sign(key, 'base64url')}`
  },
  async confirm ({ user, code }) {
    const device = await provider.DeviceCode.findByUserCode(code.replace('-', ''))
    const grantId = await grant(user, 'moldau-cli')
    return Object.assign(device, { accountId: user, grantId, scope: 'openid', resource: 'urn:moldau' }).save()
  }
}

const answer = provider.callback()
createServer(async (req, res) => {
  const url = new URL(req.url, issuer)
  const [, first, second] = url.pathname.split('/')
  if (first === 'test') res.end(`${await steering[second](Object.fromEntries(url.searchParams))}`)
  else if (isDown) res.writeHead(503).end()
  else if (first === 'jwks' && hasNextKey) {
    res.end(JSON.stringify({ keys: [published(privateKey, 'first'), published(next.privateKey, 'next')] }))
  } else if (first === 'interaction') await interact(req, res)
  else answer(req, res)
}).listen(port, '127.0.0.1', () => console.log('the provider is ready'))

let turn = 0
createServer((req, res) => {
  const { method, url: path, headers } = req
  const port = consolePorts[turn++ % consolePorts.length]
  const passed = request({ host: '127.0.0.1', port, method, path, headers, agent: false }, response => {
    res.writeHead(response.statusCode, { ...response.headers, connection: 'keep-alive' }).flushHeaders()
    response.on('error', () => res.destroy()).pipe(res)
  })
  passed.on('error', () => res.destroy())
  res.on('close', () => passed.destroy())
  req.pipe(passed)
}).listen(balancerPort, '127.0.0.1')
